import ArgumentParser
import Builds
import CourseFolder
import Curriculum
import Foundation
import ProgressDatabase
import Projects
import StudentCommands
import TerminalOutput
import TestReports
import Weeks

struct StatusCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "status", abstract: "Show points, attempts and time, due dates, and what comes next.",
    discussion: """
      Your time is measured between runs, without breaks of 30 minutes or more. It is shown beside the course's \
      estimate.
      """)

  func run() throws {
    let course = try Lab.openCourse()
    let started = Lab.startedSuites(in: course)
    let projects = ProjectFolder.all(in: course).map(\.week)
    defer {
      if !projects.isEmpty {
        Screen.say("Your projects, which have no points: \(projects.joined(separator: ", "))")
      }
    }
    guard !started.isEmpty else {
      guard projects.isEmpty else { return }
      throw CourseError.notStarted(week: Suites.core[0].week, folder: course.folder.path)
    }
    let store = try ProgressStore(file: course.database)
    // Without a toolchain there is no digest, and the records are shown as they are.
    let digests = started.reduce(into: [:]) { $0[$1.week] = try? WeekBuild($1, in: course).sourceDigest() }
    let settings = try StudentSettings(in: course, suites: Lab.suites)
    let report = try StatusReport(
      store, suites: started, levels: Suites.maturityLevels, sourceDigests: digests, worth: settings.worth,
      provided: started.flatMap(course.providedStages))
    for line in report.lines(course: settings.lines(for: report)) { Screen.say(verbatim: line) }
  }
}
