import Builds
import Checkers
import CourseFolder
import Curriculum
import Foundation
import KnownBugs
import Languages
import Runner
import Testing
import Weeks

struct FailureSignatureTests {
  @Test("a bug that only all seeds together show has a signature")
  func pooled() throws {
    let suite = Suites.week4
    let bug = try SolutionCourse.repository().appendingPathComponent("Tests/Mutants/week4/never-aborts.patch")
    // No other test has this worker.
    let course = try SolutionCourse.make(suite, patch: bug, worker: 2_001)
    defer { try? FileManager.default.removeItem(at: course.folder) }
    let runner = SuiteRunner(program: try WeekBuild(suite, in: course, .debug).build(), baseSeed: 1)
    let found = FailureSignature(of: try suite.selection(["4E.practice"]).flatMap(\.scenarios), runner)
    let requirement = try #require(suite.selection(["4E.practice"]).first?.scenarios.first?.pool?.requirement)
    #expect(requirement.title.english == "Some known bugs are not exposed")
    #expect(found.failures["4E.practice"]?.ways == [requirement.id])
  }
}
