import CourseFolder
import Curriculum
import Exercises
import Foundation
import Languages
import Platform
import TerminalOutput

/// Where a student's command runs: the current folder, the course folder around it, and the topics that it sees.
package struct CommandContext: Sendable {
  /// The weeks and exercises.
  package let topics: TopicRegistry
  let currentFolder: URL

  /// Creates the context of a command that was typed in a folder.
  package init(topics: TopicRegistry, currentFolder: URL) {
    self.topics = topics
    self.currentFolder = currentFolder
  }

  var suites: [Suite] { topics.suites }

  /// The course folder that the user is in. From here on, messages are in its language.
  package func openCourse() throws -> Course {
    try restoreClone()
    try createCourseOfCurrentProject()
    let course: Course
    do { course = try Course.containing(currentFolder) } catch CourseError.notACourse(let folder, _) {
      throw CourseError.notACourse(folder: folder, firstUnit: studentSettings.firstUnit)
    }
    // An earlier lab did not do this. A read-only folder must still open.
    try? course.hideFromGit()
    Language.select(course.language.rawValue)
    // A change is announced once, so a background command must not follow it.
    if topics.showsWarnings, Hunt.of(course) == nil,
      let warning = try? RememberedCourse(of: course).update(suites: suites)
    {
      Screen.warn(warning)
    }
    return course
  }

  /// The settings of the course folder that the user is in, or those that a new one here would have.
  package var studentSettings: StudentSettings {
    let course = (try? Course.containing(currentFolder)) ?? Course(folder: currentFolder)
    return StudentSettings.orDefaults(in: course, suites: suites)
  }

  /// Throws in a hunt's folder, because work that is started there would be neither in git nor graded.
  package func refuseInHunt() throws {
    guard let hunt = (try? Course.containing(currentFolder)).flatMap(Hunt.of) else { return }
    useCourseLanguage()
    throw UsageError(
      "this folder is a hunt, whose code has a deliberate bug. Run this command in: \(hunt.owner.folder.path)"
    )
  }

  /// Selects the course's language for a command that also works outside a course folder.
  package func useCourseLanguage() {
    if let course = try? Course.containing(currentFolder) { Language.select(course.language.rawValue) }
  }

  /// The weeks that were started in a course, each in its programming language.
  package func startedSuites(in course: Course) -> [Suite] {
    course.started(among: suites)
  }

  /// What the course assigns, and how far the student is. A mistake in the settings is only a warning.
  package func agenda(of course: Course) throws -> Agenda {
    try Agenda(StudentSettings.orDefaults(in: course, suites: suites), suites: suites, in: course)
  }

  /// Throws if an exercise cannot run. Otherwise it updates the student's unedited copies of its fixed files.
  package func prepareToRun(_ suite: Suite, in course: Course) throws {
    try suite.requireRunnable()
    for line in try course.updateFixedFiles(of: suite) { Screen.note(line) }
  }
}
