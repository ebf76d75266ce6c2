import Curriculum
import Foundation
import Languages
import Localization
import Platform

/// The files that the grader takes from the course: the entry point, and an exercise's contract and library.
extension Course {
  /// Replaces the copies that the student has not edited, and returns what it did, a line each.
  package func updateFixedFiles(of suite: Suite) throws -> [Text] {
    guard let exercise = suite.exercise, let language = programmingLanguage(of: suite) else { return [] }
    var updates: [String: Data] = [:]
    for (path, new) in try suite.written(in: language).fixedFiles() {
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
    // An earlier release's entry point of a week is not a student's edit.
    editedFixedFiles(of: suite).filter { path in
      let before = try? Data(contentsOf: handedOut(path, of: suite))
      return suite.exercise != nil
        || before != nil && ownCopy(of: path, in: suite)?.codeLines != before?.codeLines
    }.map { path in
      let shown = folder(of: suite).appendingPathComponent(path).path.pathFromCurrentFolder
      return "\(shown) is edited or out of date." + "\n  "
        + "lab test and the grader use the course's copy. Get it: lab start \(suite.week) --update"
    }
  }

  func editedFixedFiles(of suite: Suite) -> [String] { ((try? replacements(in: suite)) ?? [:]).keys.sorted() }

  /// The course's version of each fixed file whose copy differs or is missing, by its path.
  package func replacements(in suite: Suite) throws -> [String: Data] {
    guard replacesFixedFiles else { return [:] }
    return try asStarted(suite).fixedFiles().filter {
      ownCopy(of: $0.key, in: suite)?.codeLines != $0.value.codeLines
    }
  }

  private func ownCopy(of path: String, in suite: Suite) -> Data? {
    try? Data(contentsOf: folder(of: suite).appendingPathComponent(path))
  }
}

extension Suite {
  /// By their paths in a student's folder. A project has none.
  package func fixedFiles() throws -> [String: Data] {
    guard kind != .project else { return [:] }
    let derived = try language.derivedFiles(of: self)
    if let exercise { return exercise.fixedFiles(in: language).merging(derived) { $1 } }
    let starter = try codeFolder(in: starterFolder())
    let layout = language.layout
    return try SourceFiles.all(in: starter.appendingPathComponent(layout.sourceFolder))
      .map { layout.sourceFolder + $0 }.filter { layout.isProvided($0, in: self) }
      .reduce(into: derived) { $0[$1] = try Data(contentsOf: starter.appendingPathComponent($1)) }
  }
}
