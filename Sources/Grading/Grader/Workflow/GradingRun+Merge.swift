import Decisions
import Foundation
import GradebookDatabase
import Platform
import Settings
import SharedRecords
import TerminalOutput

extension GradingRun {
  /// Merges a copy of the gradebook, or the result files and copies in a folder.
  package func merge(_ path: String) throws {
    guard let names = try? FileManager.default.contentsOfDirectory(atPath: path).sorted() else {
      guard FileManager.default.fileExists(atPath: path) else {
        throw UsageError("--merge: cannot read the folder or gradebook \(path)")
      }
      return try merge(copy: path)
    }
    let folder = URL(fileURLWithPath: path)
    let files = names.filter { $0.hasSuffix(".attempt.json") }
    let new = try files.count {
      try open.gradebook.merge(AttemptFile(reading: folder.appendingPathComponent($0)))
    }
    Screen.say("\(files.count.counted("result")) in \(path), \(new) of them new")
    let copies = names.filter { $0.hasSuffix(".sqlite") }
    for name in copies {
      try merge(copy: (path as NSString).appendingPathComponent(name))
    }
    guard copies.isEmpty else { return }
    Screen.note(
      "Adjustments and extensions were left out, because result files have none. To bring them in, merge the other "
        + "gradebook: lab grade --merge THEIR.sqlite \(item.scope.option)\(open.option)")
  }

  private func merge(copy path: String) throws {
    let copy = try Gradebook(copying: path)
    let shared = zip(open.renamings, try copy.renamings()).prefix { $0 == $1 }.count
    for renaming in open.renamings.dropFirst(shared) { try copy.record(renaming, reason: "") }
    try open.completeOlderDecisions(in: copy)
    let summary = try open.gradebook.merge(copy, weeks: item.weeks)
    Screen.say(
      verbatim:
        "New from \(path): \(summary.results.counted("result")), \(summary.adjustments.counted("adjustment")), "
        + summary.extensions.counted("extension"))
    for line in summary.leftOut { Screen.warn(Text(verbatim: "left out: " + line)) }
  }
}
