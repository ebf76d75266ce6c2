import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform
import Projects
import TerminalOutput
import WeekDiagrams

extension CommandContext {
  /// Sets up `.lab` if the current folder is in a fresh clone of a course folder, so that editors and test runners work too.
  package func restoreClone() throws {
    guard let course = try Course.recognised(around: currentFolder, weeks: suites), !course.isCreated else {
      return
    }
    Language.select(course.language.rawValue)
    try course.create()
    Screen.note("created \(course.hidden.path) for LabKit, builds and failures")
    _ = try course.bringUpToDate()
    let weeks = startedSuites(in: course)
    for suite in weeks + ProjectFolder.all(in: course) { try suite.language.prepare(course) }
    for suite in weeks {
      Language.select(names: suite.codeNames)
      try MistakePicture.draw(suite, into: course.hidden.appendingPathComponent("pictures"))
    }
    if !weeks.isEmpty {
      Screen.note("test results are not kept in git, so run lab test to see your points again")
    }
  }
}
