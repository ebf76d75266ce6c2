import CourseFolder
import Curriculum
import Foundation
import Languages
import Runner

/// Builds a week with one change at a time, in a course folder that holds a copy of the code.
package struct MutantBuilder {
  /// The week, in the code's language.
  package let suite: Suite
  /// The student's own files without any change, by their paths in the week's folder.
  package let sources: [String: Data]
  private let course: Course
  private let isSandboxed: Bool

  /// Takes the code that is in the folder now as the original.
  package init(_ suite: Suite, in course: Course, isSandboxed: Bool) throws {
    let (suite, week) = (course.asStarted(suite), course.folder(of: suite))
    (self.suite, self.course, self.isSandboxed) = (suite, course, isSandboxed)
    sources = try SourceFiles.all(in: week).filter { suite.language.layout.isStudentSource($0, of: suite) }
      .reduce(into: [:]) { $0[$1] = try Data(contentsOf: week.appendingPathComponent($1)) }
  }

  /// All changes that can be made to the original.
  package func mutations() throws -> [Mutation] {
    try write(sources)
    return try isSandboxed
      ? SandboxedBuild(suite, in: course, .debug).mutations() : WeekBuild(suite, in: course).mutations()
  }

  /// Puts the code with a change, or the original, into the folder and builds it. Earlier runners are no longer valid.
  ///
  /// - Throws: A `BuildFailure` if the change does not fit or does not build.
  package func runner(with mutation: Mutation?) throws -> SuiteRunner {
    var changed = sources
    if let mutation {
      guard let file = sources[mutation.path].flatMap(mutation.applied) else {
        throw BuildFailure(errors: [], logFile: nil)
      }
      changed[mutation.path] = file
    }
    try write(changed)
    guard isSandboxed else {
      return try WeekBuild(suite, in: course).runner(seed: 0)
    }
    return SuiteRunner(
      program: try SandboxedBuild(suite, in: course, .debug).run().path, baseSeed: 0,
      mode: .diagnosis(isSandboxed: true, limits: GradingLimits(language: suite.language)).sequential)
  }

  private func write(_ files: [String: Data]) throws {
    for (path, content) in files {
      let file = course.folder(of: suite).appendingPathComponent(path)
      if (try? Data(contentsOf: file)) != content { try content.write(to: file) }
    }
  }
}
