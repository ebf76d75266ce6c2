import Builds
import CourseFolder
import Curriculum
import Platform
import ProgressDatabase

extension ResultKey {
  private static let labDigest = Result {
    try String(ProgramIdentity.of(programAt: CurrentProcess.executable.path), radix: 16)
  }

  /// The key of a unit's code as it is now. Nil if that cannot be read, or its language is not installed.
  package init?(presentOf suite: Suite, in course: Course) {
    guard let sources = try? WeekBuild(suite, in: course).sourceDigest(),
      let checks = try? Self.checksDigest(of: suite)
    else { return nil }
    self.init(sources: sources, checks: checks)
  }

  /// Tells builds of `lab`, and versions of an exercise, apart.
  static func checksDigest(of suite: Suite) throws -> String {
    try labDigest.get() + (suite.exercise?.digest ?? "")
  }
}
