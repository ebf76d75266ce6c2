import ArgumentParser
import CourseFolder
import Curriculum
import Exercises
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

  @Argument(help: "Show only this topic's stages.") var week: String?
  @Flag(help: "Print one JSON document on standard output. See: lab read status-json") var json: Bool = false

  func validate() throws {
    if json, week != nil { throw ValidationError(translating: "--json has all topics: leave the topic out") }
  }

  func run() throws {
    let here = try Lab.context.openCourse()
    let course = Hunt.of(here)?.owner ?? here
    let hunts = HuntCounts(of: course)
    let named = try week.map { try Lab.context.suite(in: course, named: Lab.topics.suite($0).week).week }
    let projects = ProjectFolder.all(in: course).map(\.week)
    // First, because it may bring new settings.
    let workshop = Membership(of: course).map { WorkshopStatus(asking: $0, suites: Lab.topics.suites) }
    let settings = try StudentSettings(in: course, suites: Lab.topics.suites)
    let installed = Lab.context.startedSuites(in: course)
    let listed = settings.units.compactMap { unit in installed.first { $0.week == unit.week } }
    let started = listed + installed.filter { settings.isPractice($0.week) }
    let missingUnits = course.missingUnits(among: Lab.topics.suites).filter { !projects.contains($0) }
    // The workshop's lines name the exercises that its settings have.
    warn(ofMissing: missingUnits + (workshop == nil ? settings.settings.skippedNames : []))
    let agenda = try Agenda(settings, suites: Lab.topics.suites, in: course)
    let current = named ?? Lab.context.currentWeek(in: course)?.week ?? agenda.currentWeek
    let levels = Suites.maturityLevels
    let levelStages = levels.flatMap(\.stages).map(\.id)
    let currentStages = started.first { $0.week == current }?.stages.map(\.id) ?? []
    let hasLevels =
      levelStages.allSatisfy(settings.includes(stage:)) && currentStages.contains(where: levelStages.contains)
    let store = try ProgressStore(file: course.database)
    for week in started.map(\.week) {
      if let warning = SourceHistory(of: week, in: course, store: store).interruptionWarning {
        Screen.warn(warning)
      }
    }
    let report = try StatusReport(
      store, suites: started, levels: hasLevels ? levels : [],
      present: { ResultKey(presentOf: $0, in: course) }, worth: settings.worth,
      provided: started.flatMap(course.providedStages),
      hidden: listed.flatMap(\.stages).map(\.id).filter { !settings.includes(stage: $0) })
    let next =
      agenda.place(in: current)
      ?? listed.lazy.compactMap { agenda.next(in: $0.week) }.first
    if json {
      let document = StatusDocument(
        report, settings: settings, next: next, projects: projects, hunts: hunts, workshop: workshop?.document
      )
      return try Screen.write(document.json(), to: .output)
    }
    if !started.isEmpty || (settings.exists && projects.isEmpty) {
      let advice = next?.invitation ?? agenda.conclusion(inAll: started.map(\.week))
      for line in report.limited(to: named).lines(
        course: settings.lines(for: report, marks: workshop?.hundredths ?? [:]), next: advice,
        current: current,
        columns: Screen.columns() ?? .max)
      {
        Screen.say(verbatim: line)
      }
    } else if projects.isEmpty, workshop == nil, missingUnits.isEmpty {
      throw CourseError.notStarted(week: settings.firstUnit, folder: course.folder.path)
    }
    if !projects.isEmpty {
      Screen.say("Your projects, which have no points: \(projects.joined(separator: ", "))")
    }
    if let line = hunts.text { Screen.say(line) }
    guard let workshop else { return }
    let language = course.latestProgrammingLanguage(among: Lab.topics.suites)?.id
    for line in [""] + workshop.lines(in: settings.settings.timeZone, programmingLanguage: language) {
      Screen.say(line)
    }
    Membership(of: course)?.markUpdatesSeen()
  }

  private func warn(ofMissing names: [String]) {
    guard !names.isEmpty else { return }
    let list = Screen.harmless(Set(names).sorted().joined(separator: ", "))
    Screen.warn(
      "this lab lacks \(list), so points and due dates are incomplete. Your work is kept. Install your instructor's newest lab."
    )
  }
}
