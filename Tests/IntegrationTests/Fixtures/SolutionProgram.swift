import Builds
import Foundation
import Languages
import Platform
import TestSupport
import Weeks

/// Week 1's unchanged solution, built once per test run.
enum SolutionProgram {
  /// The path of the optimised program.
  static func path() throws -> String {
    try Fixture.folder(named: "solution") { folder in
      // No other test has this worker.
      let course = try SolutionCourse.make(Suites.week1, worker: 2_002)
      let program = try WeekBuild(Suites.week1, in: course, .release).build()
      try FileManager.default.copyProgram(
        at: URL(fileURLWithPath: program), to: folder.appendingPathComponent("node"))
    }.appendingPathComponent("node").path
  }
}
