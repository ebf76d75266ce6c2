import Checkers
import Foundation
import Histories
import TestSupport
import Testing

/// Recorded histories with known verdicts.
enum SharedHistories {
  static let files = OutsideFiles("data/histories")

  /// Each file's name and verdict.
  static func verdicts() throws -> [(file: String, verdict: String)] {
    let table = try String(
      contentsOf: files.location().appendingPathComponent("verdicts.tsv"), encoding: .utf8)
    return table.split(separator: "\n").map { line in
      let fields = line.split(separator: "\t")
      return (String(fields[0]), fields.count > 1 ? String(fields[1]) : "")
    }
  }

  static func history(_ file: String) throws -> RecordedHistory {
    let folder = try files.location()
    let text = try String(contentsOf: folder.appendingPathComponent(file), encoding: .utf8)
    let isOfRegister = file.hasPrefix("etcd/")
    return try RecordedHistory(
      text, named: file, format: isOfRegister ? .etcd : .keyValue, model: isOfRegister ? .register : .keyValue
    )
  }
}

@Suite("Recorded histories of real systems")
struct SharedHistoriesTests {
  @Test(
    "are judged as their verdicts say, and what contradicts is named",
    .needs(SharedHistories.files))
  func verdicts() throws {
    #expect(try SharedHistories.verdicts().count >= 57)
    for (file, expected) in try SharedHistories.verdicts() {
      switch try SharedHistories.history(file).check() {
      case .holds: #expect(expected == "Ok", "\(file)")
      case .violated(let violation):
        #expect(expected == "Illegal", "\(file): \(violation)")
        let contradiction = try #require(violation.contradiction)
        #expect(Set(contradiction.returned).isSubset(of: contradiction.order), "\(file)")
        #expect(!contradiction.order.contains(contradiction.culprit), "\(file)")
      case .undecided(let reason): Issue.record("\(file): \(reason.english)")
      }
    }
  }
}
