import Foundation
import Platform
import Records
import Reports

extension GradeCommand {
  /// Merges a copy of the gradebook, or the result files and copies in a folder.
  func merge(_ path: String, week: String, into book: Gradebook) throws {
    guard let names = try? FileManager.default.contentsOfDirectory(atPath: path).sorted() else {
      guard FileManager.default.fileExists(atPath: path) else {
        throw UsageError("--merge: cannot read the folder or gradebook \(path)")
      }
      return try merge(copy: path, week: week, into: book)
    }
    let folder = URL(fileURLWithPath: path)
    let files = names.filter { $0.hasSuffix(".attempt.json") }
    let new = try files.count { try book.merge(AttemptFile(reading: folder.appendingPathComponent($0))) }
    Screen.say("\(files.count) results in \(path), \(new) of them new")
    let copies = names.filter { $0.hasSuffix(".sqlite") }
    for name in copies {
      try merge(copy: (path as NSString).appendingPathComponent(name), week: week, into: book)
    }
    guard copies.isEmpty else { return }
    Screen.note(
      "Adjustments and extensions were left out, because result files have none. To bring them in, merge the other "
        + "gradebook: lab grade --merge THEIR.sqlite --week \(week)\(gradebookOption)")
  }

  private func merge(copy path: String, week: String, into book: Gradebook) throws {
    let summary = try book.merge(Gradebook(copying: path), week: week)
    Screen.say(
      "New from \(path): \(summary.results.counted("result")), \(summary.adjustments.counted("adjustment")), "
        + summary.extensions.counted("extension"))
    for line in summary.leftOut { Screen.warn("left out: " + line) }
  }
}
