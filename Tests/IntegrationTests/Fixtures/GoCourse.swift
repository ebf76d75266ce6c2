import Foundation
import TestSupport
import Testing

/// A course folder with a unit that was started in Go.
struct GoCourse {
  /// The oldest Go that `lab` supports. `Tests/run --system` installs it.
  static let root = LabProcess.repository.path + "/.build/go/oldest/go"
  static let environment = ["LAB_GO": root + "/bin/go"]

  let folder: URL
  let week: URL

  /// - Parameter solution: The folder in `Solutions/Go` whose files replace the starter's.
  init(_ name: String, solution: String? = nil) throws {
    folder = try Scratch.folder()
    week = folder.appendingPathComponent(name)
    let started = try lab("start", name, "--go")
    try #require(started.status == 0, "\(started.errors)")
    guard let solution else { return }
    try #require(
      try shell("cp -r '\(LabProcess.repository.path)/Solutions/Go/\(solution)/.' \(name)").status == 0)
  }

  func lab(_ arguments: String...) throws -> LabProcess.Result {
    try LabProcess(arguments, in: folder, environment: Self.environment).wait()
  }

  /// Runs a line in the course folder.
  @discardableResult func shell(_ line: String) throws -> LabProcess.Result {
    try LabProcess.shell(line, in: folder, environment: Self.environment)
  }

  /// Replaces the first `old` in a file of the week, and returns its place as screens show it.
  @discardableResult func replace(_ old: String, with new: String, in path: String) throws -> String {
    let file = week.appendingPathComponent(path)
    let text = try String(contentsOf: file, encoding: .utf8)
    let range = try #require(text.range(of: old))
    try text.replacingCharacters(in: range, with: new).write(to: file, atomically: true, encoding: .utf8)
    return "\(path):\(text[..<range.lowerBound].count { $0 == "\n" } + 1)"
  }
}

extension LabProcess.Result {
  /// All that it printed, with single spaces where lines were wrapped.
  var unwrapped: String {
    (output + " " + errors).split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }
}
