import CourseFolder
import Curriculum
import Foundation
import Platform
import TerminalOutput

/// The exercises whose checks may run. They run without a sandbox, and any folder may be a student's submission.
///
/// So only the user gives trust, and to one exercise's folder at a time. Nothing in or around a folder implies it.
package enum ExerciseTrust {
  /// Lets this and later commands run the checks in an exercise's folder.
  package static func give(to exercise: URL) throws {
    let file = record(of: exercise)
    guard !FileManager.default.fileExists(atPath: file.path) else { return }
    try Course.writeWhole(Data((realPath(of: exercise) + "\n").utf8), to: file)
  }

  /// Why an exercise's checks must not run, or nil if they may.
  static func refusal(of exercise: ExerciseFolder) -> Text? {
    let isTrusted = FileManager.default.fileExists(atPath: record(of: exercise.url).path)
    guard !isTrusted, !exercise.isInstalled else { return nil }
    let path = Screen.harmless(exercise.url.path.pathFromCurrentFolder)
    return """
      the checks in \(path) may be a student's, so lab does not run them.
        If they are yours, run this in the class's folder: lab verify \(exercise.name) --trust
      """
  }

  /// It is outside the folder, so that a submission cannot bring one.
  private static func record(of exercise: URL) -> URL {
    let name = SHA256.hexadecimal(realPath(of: exercise).utf8)
    return InstallLayout.state.appendingPathComponent("trusted-exercises/" + name)
  }

  private static func realPath(of exercise: URL) -> String {
    FileSystem.realPath(exercise.path) ?? exercise.path
  }
}

extension ClassFolder {
  /// Trusts the exercises that it has now.
  package func trustAllExercises() throws {
    for exercise in exercises { try ExerciseTrust.give(to: exercise) }
  }

  /// Trusts its exercise with this name, if it has one. A name that also means a week says nothing about an exercise.
  package func trustExercise(named word: String, beside weeks: [Suite]) throws {
    let name = word.lowercased().trimmingCharacters(in: ["/"])
    let meansWeek = weeks.contains { $0.isCalled(name) }
    guard !meansWeek, let exercise = exercises.first(where: { $0.lastPathComponent == name }) else { return }
    try ExerciseTrust.give(to: exercise)
  }
}
