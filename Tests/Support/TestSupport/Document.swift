import Foundation
import Testing

/// A document of `lab test --json`.
package struct Document {
  package let top: [String: Any]

  package init(_ text: String) throws {
    top = try #require(try JSONSerialization.jsonObject(with: Data(text.utf8)) as? [String: Any])
  }

  package var stages: [[String: Any]] { top["stages"] as? [[String: Any]] ?? [] }
  package func points(isBonus: Bool) -> Int {
    stages.filter { $0["isBonus"] as? Bool == isBonus }.reduce(0) { $0 + ($1["points"] as? Int ?? 0) }
  }
  package var scenarios: [[String: Any]] { stages.flatMap { $0["scenarios"] as? [[String: Any]] ?? [] } }
}
