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
import WorkshopClient

struct StatusCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "status", abstract: "Show points, attempts and time, due dates, and what comes next.",
    discussion: """
      Your time is measured between runs, without breaks of 30 minutes or more. It is shown beside the course's \
      estimate.
      """)

  @Flag(help: "Print one JSON document on standard output. See: lab read status-json") var json: Bool = false

  func run() throws {
    let here = try Lab.openCourse()
    let course = Hunt.of(here)?.owner ?? here
    let hunts = HuntCounts(of: course)
    let started = Lab.startedSuites(in: course)
    let projects = ProjectFolder.all(in: course).map(\.week)
    // First, because it may bring new settings.
    let workshop = Membership(of: course).map { WorkshopStatus(asking: $0, suites: Lab.suites) }
    let settings = try StudentSettings(in: course, suites: Lab.suites)
    let store = try ProgressStore(file: course.database)
    // Without a toolchain there is no digest, and the records are shown as they are.
    let digests = started.reduce(into: [:]) { $0[$1.week] = try? WeekBuild($1, in: course).sourceDigest() }
    let report = try StatusReport(
      store, suites: started, levels: Suites.maturityLevels, sourceDigests: digests, worth: settings.worth,
      provided: started.flatMap(course.providedStages))
    let agenda = try Agenda(settings, suites: Lab.suites, in: course)
    let week = Lab.currentWeek(in: course)?.week ?? agenda.currentWeek
    let next =
      agenda.onStep(in: week) ?? agenda.next(from: week)
      ?? started.lazy.compactMap { agenda.next(in: $0.week) }.first
    if json {
      let document = StatusDocument(
        report, settings: settings, next: next, projects: projects, hunts: hunts, workshop: workshop?.document
      )
      return try Screen.write(document.json(), to: .output)
    }
    if !started.isEmpty || (settings.exists && projects.isEmpty) {
      let advice = next?.invitation ?? agenda.conclusion(in: started.map(\.week).joined(separator: ", "))
      for line in report.lines(
        course: settings.lines(for: report), next: advice, columns: Screen.columns() ?? .max)
      {
        Screen.say(verbatim: line)
      }
    } else if projects.isEmpty, workshop == nil {
      throw CourseError.notStarted(week: Suites.all[0].week, folder: course.folder.path)
    }
    if !projects.isEmpty {
      Screen.say("Your projects, which have no points: \(projects.joined(separator: ", "))")
    }
    if let line = hunts.text { Screen.say(line) }
    guard let workshop else { return }
    let language = course.latestProgrammingLanguage(among: Lab.suites)?.id
    for line in [""] + workshop.lines(in: settings.settings.timeZone, programmingLanguage: language) {
      Screen.say(line)
    }
    Membership(of: course)?.markUpdatesSeen()
  }
}
