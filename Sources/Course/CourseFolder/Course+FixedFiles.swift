import Curriculum
import Foundation
import Localization
import Platform

/// Keeps a student's copies of an exercise's fixed files, such as the contract, equal to the course's.
extension Course {
  /// Replaces the copies that the student has not edited, and returns what it did, a line each.
  package func updateFixedFiles(of suite: Suite) throws -> [Text] {
    guard let exercise = suite.exercise, let language = programmingLanguage(of: suite) else { return [] }
    var updates: [String: Data] = [:]
    for (path, new) in exercise.fixedFiles(in: language) {
      let own = ownCopy(of: path, in: suite)?.codeLines
      let before = try? Data(contentsOf: handedOut(path, of: suite))
      if own == new.codeLines {
        // A clone has no record of what was handed out.
        if before != new { try remember(path, as: new, of: suite) }
      } else if own == nil || own == before?.codeLines {
        updates[path] = new
      }
    }
    guard !updates.isEmpty else { return [] }
    // A new entry point may need new files.
    for (path, new) in exercise.starters[language.id, default: [:]] where ownCopy(of: path, in: suite) == nil
    {
      if !FileManager.default.fileExists(atPath: handedOut(path, of: suite).path) { updates[path] = new }
    }
    return try updates.sorted { $0.key < $1.key }.map { path, new in
      let file = folder(of: suite).appendingPathComponent(path)
      try? FileManager.default.removeItem(at: file)
      try Self.writeWhole(new, to: file)
      try remember(path, as: new, of: suite)
      return "updated \(file.path.pathFromCurrentFolder) to the course's current version"
    }
  }

  /// A warning for each copy that differs from the course's.
  package func fixedFileWarnings(of suite: Suite) -> [Text] {
    editedFixedFiles(of: suite).map { path in
      let shown = folder(of: suite).appendingPathComponent(path).path.pathFromCurrentFolder
      return "\(shown) is edited or out of date." + "\n  "
        + "The grader uses the course's copy. Get it: lab start \(suite.week) --update"
    }
  }

  func editedFixedFiles(of suite: Suite) -> [String] {
    let fixed = suite.exercise?.fixedFiles(in: asStarted(suite).language) ?? [:]
    return fixed.filter { ownCopy(of: $0.key, in: suite)?.codeLines != $0.value.codeLines }.keys.sorted()
  }

  private func ownCopy(of path: String, in suite: Suite) -> Data? {
    try? Data(contentsOf: folder(of: suite).appendingPathComponent(path))
  }
}
