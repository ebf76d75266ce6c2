import Builds
import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform
import Runner
import StudentCommands
import TerminalOutput
import TestReports

/// Measures how long a student with a finished week waits for `lab test`.
package enum StudentWait {
  /// Prints the wall time of the first stage and of the whole week after an edit, and of the whole week without one.
  ///
  /// - Parameter seeds: The number of seeds per scenario, if not its own.
  package static func run(of suite: Suite, seeds: Int?) throws {
    let course = try SolutionCourse.make(suite)
    // A student has built before.
    _ = try WeekBuild(suite, in: course).build()
    let stage = suite.stages[0]
    let measurements = [
      ("verdict", [stage.scenarios[0].id], true, "from an edit to the first scenario's verdict"),
      ("stage", [stage.id], true, "from an edit to the end of lab test \(stage.id)"),
      ("week", [], true, "from an edit to the end of lab test --all"),
      ("unchanged", [], false, "for lab test --all without an edit"),
    ]
    for (name, names, isEdited, meaning) in measurements {
      if isEdited { try edit(suite, in: course) }
      var test = TestRun(course: course, suite: suite)
      (test.names, test.runsAll, test.baseSeed, test.seeds) = (names, true, 1, seeds)
      let report = try test.perform(on: TestScreen(isSilent: true))
      guard report.outcome == .passed else {
        throw LabError("the solution did not pass: \(report.outcome.words.english)")
      }
      Screen.say("\(Screen.pad(verbatim: name, 11)) \(Screen.seconds(report.wallMilliseconds)) \(meaning)")
    }
  }

  /// Adds a line that no earlier build has seen.
  private static func edit(_ suite: Suite, in course: Course) throws {
    let folder = course.folder(of: suite).appendingPathComponent("Sources/\(suite.modules[0])")
    guard let path = try SourceFiles.all(in: folder).first else {
      throw LabError("\(folder.path) is empty")
    }
    let file = folder.appendingPathComponent(path)
    try (Data(contentsOf: file) + Data("// \(UUID())\n".utf8)).write(to: file)
  }
}
