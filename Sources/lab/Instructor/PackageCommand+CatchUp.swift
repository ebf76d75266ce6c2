import Builds
import Curriculum
import Decisions
import Exercises
import Foundation
import GradePolicy
import GradebookDatabase
import Intake
import Languages
import Platform
import Settings
import Submissions
import TerminalOutput

extension PackageCommand {
  func writeCatchUp(through name: String) throws {
    try programming.language?.requireNoBridge(for: "package", "--solution-through")
    let code = try CatchUpCode(through: name, writtenIn: programming.choice.applied)
    let suite = code.suite
    let path = output ?? code.name + ".tar.gz"
    guard path.hasSuffix(".tar.gz") || path.hasSuffix(".tgz") else {
      throw UsageError("--output: catch-up code is a .tar.gz file")
    }
    let archive = code.archive
    let file = try OutputFile(path, kind: .content { $0 == archive }, option: "--output")
    for warning in try checkDeadlines(for: code) { Screen.warn(warning) }
    // First, so that no copy exists that the grader does not know of.
    try Gradebook(file: gradebookPath).recordHandOut(of: code.stages, week: suite.week)
    try file.write(archive)
    Screen.say(
      "Wrote \(path), with the solution of \(code.stages.joined(separator: ", ")) in \(suite.language.name).")
    Screen.say("\(gradebookPath) records this, so that copies of the code earn no points.")
    if programming.language == nil {
      for other in suite.languages.dropFirst() where other.base == nil {
        Screen.say("For \(other.name), repeat this with --\(other.id).")
      }
    }
    Screen.say(
      "Students run: lab start --catch-up \(URL(fileURLWithPath: path).lastPathComponent.asShellWord)")
  }

  /// The gradebook beside the settings.
  private var gradebookPath: String {
    let folder = settings?.parentPath ?? ""
    return folder.isEmpty ? OpenGradebook.usualFile : folder + "/" + OpenGradebook.usualFile
  }

  /// Throws unless the solved stages are due, or `--early` is given. Returns the warnings about late work.
  private func checkDeadlines(for code: CatchUpCode) throws -> [Text] {
    let path = settings ?? SettingsFile.name
    guard settings != nil || FileManager.default.fileExists(atPath: path) else {
      guard early else {
        throw UsageError(
          "there is no \(path) here, so lab cannot tell whether the deadlines have passed. Run this in your class's folder, or add --early"
        )
      }
      return []
    }
    let weeks = Lab.topics.suites.map(CourseWeek.init)
    let settings = try SettingsFile(reading: path, weeks: weeks).settings
    let grades = ClassGrades(
      try Gradebook(copying: gradebookPath).classRecords(), settings: settings, weeks: weeks)
    return try grades.checkHandOut(of: code.stages, isEarly: early)
  }
}

extension CatchUpCode {
  /// The code up to a stage as it was typed, for the week in the programming language that `writtenIn` selects.
  init(through name: String, writtenIn language: (Suite) throws -> Suite) throws {
    let (repository, stage) = (try SolutionCourse.repository(), name.uppercased())
    guard let suite = try Lab.topics.suite(withStage: stage).map(language),
      CatchUpCode.availableStages(of: suite, in: repository).contains(stage)
    else {
      let available = Lab.topics.suites.flatMap { CatchUpCode.availableStages(of: $0, in: repository) }
      throw UsageError(
        "there is no catch-up code through \(name). It exists for the stages that later ones need: \(available.joined(separator: ", "))"
      )
    }
    try self.init(suite, through: stage, in: repository)
  }
}
