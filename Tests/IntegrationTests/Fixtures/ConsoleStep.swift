import Foundation
import TestSupport
import Testing

/// A command in a page's `console` block, and the lines that the page shows after it.
struct ConsoleStep {
  let command: String
  let lines: [Substring]

  /// The steps of all blocks, in order.
  static func all(in markdown: String) -> [ConsoleStep] {
    markdown.matches(of: /(?s)```console(\n.*?)```/).flatMap { $0.1.split(separator: "\n$ ") }.map {
      let lines = $0.split(separator: "\n")
      return ConsoleStep(command: String(lines[0]), lines: Array(lines.dropFirst()))
    }
  }

  /// The steps under a heading of the second level, in a page of the repository.
  static func all(under heading: String, in path: String) throws -> [ConsoleStep] {
    let page = try String(contentsOf: LabProcess.repository.appendingPathComponent(path), encoding: .utf8)
    return all(in: try #require(page.components(separatedBy: "\n## ").first { $0.hasPrefix(heading + "\n") }))
  }

  /// Requires the lines to appear in an output, in order. `…` stands for any text.
  func requireLines(in output: String) throws {
    func collapsed(_ text: some StringProtocol) -> String {
      text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }
    var rest = collapsed(output)[...]
    for part in lines.flatMap({ $0.split(separator: "…") }).map(collapsed) where !part.isEmpty {
      let found = try #require(rest.firstRange(of: part), "\(command) lacks \(part):\n\(output)")
      rest = rest[found.upperBound...]
    }
  }
}
