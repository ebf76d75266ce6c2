import CourseFolder
import Curriculum
import Exercises
import Foundation
import Languages
import Platform

/// Which week or exercise a command means.
extension CommandContext {
  /// The week or project that a command means: the one named, the one whose folder one stands in, or else the
  /// agenda's current week or the last one started.
  ///
  /// From here on, messages use the names of its programming language.
  package func suite(in course: Course, named week: String?, following agenda: Agenda? = nil) throws -> Suite
  {
    let suite = try project(in: course, named: week) ?? startedSuite(in: course, named: week, agenda)
    Language.select(names: suite.codeNames)
    return suite
  }

  /// A week in the language of its pages: as it was started, or else as the latest week was.
  package func forReading(_ suite: Suite, in course: Course) -> Suite {
    let latest = course.latestProgrammingLanguage(among: suites)
    return course.asStarted(suite.practiceLanguages.first { $0.id == latest?.id }.map(suite.written) ?? suite)
  }

  /// The week whose folder the user is in.
  package func currentWeek(in course: Course) -> Suite? {
    let here = currentFolder.standardizedFileURL.path + "/"
    return startedSuites(in: course).first { here.hasPrefix(course.folder(of: $0).path + "/") }
  }

  private func startedSuite(in course: Course, named week: String?, _ agenda: Agenda?) throws -> Suite {
    let started = startedSuites(in: course)
    if let week {
      let suite = try topics.suite(week)
      guard started.contains(where: { $0.week == suite.week }) else {
        throw CourseError.notStarted(week: suite.week, folder: course.folder.path)
      }
      return course.asStarted(suite)
    }
    if let suite = currentWeek(in: course) { return suite }
    let current = agenda?.currentWeek
    guard let suite = started.first(where: { $0.week == current }) ?? started.last else {
      for (name, problem) in topics.exerciseProblems
      where FileManager.default.fileExists(atPath: course.folder.appendingPathComponent(name).path) {
        throw UsageError(problem)
      }
      throw CourseError.notStarted(week: studentSettings.firstUnit, folder: course.folder.path)
    }
    return suite
  }
}
