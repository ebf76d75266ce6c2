import Foundation
import Intake
import Platform
import Records
import Registrar
import Reports
import Runner

extension GradeCommand {
  /// The terms that the options and the settings ask for. Warns if they are weaker than `lab test`.
  func terms(for suite: Suite, _ open: OpenGradebook) throws -> GradingTerms {
    let asked = seeds ?? open.settings.settings.rules(of: suite.week).seedsPerScenario
    var terms = GradingTerms(
      try open.privateScenarios().added(to: suite), key: try open.gradebook.seedKey(week: suite.week),
      seeds: asked ?? Self.ordinarySeeds,
      isSandboxed: !unsandboxed, settings: open.settings.text, reason: "lab grade")
    terms.searchesAllSeeds = asked == nil
    let full = suite.stages.flatMap(\.scenarios).map(\.seeds).max() ?? 0
    if let asked, asked < full {
      let origin = seeds == nil ? "\"seeds: \(asked)\" in \(SettingsFile.name)" : "--seeds \(asked)"
      Screen.warn(
        "\(origin) is too few: lab test runs up to \(full) seeds per scenario, so bugs that it finds can get full "
          + "points. Leave it out to grade as strictly as lab test.")
    }
    return terms
  }

  /// Reads the rosters, the times and the submissions into the gradebook.
  func takeIn(_ terms: GradingTerms, _ open: OpenGradebook) throws -> IntakeReport {
    let settings = open.settings.settings
    var options = IntakeOptions(settings: settings, course: Lab.suites)
    options.trustsFileTimes = fileTimes
    options.received = try received.map { try open.date($0, option: "--received: ") }
    let rosters = try roster.map(RosterFile.init)
    if let path = times ?? rosters.last(where: \.roster.hasTimes)?.path {
      let content = try Roster.contents(ofFile: path)
      options.times = try SubmissionTimes(content, name: path, timeZone: settings.timeZone)
      try open.gradebook.remember([InputFile.input(at: path, content: content, kind: InputFile.times)])
    }
    for roster in rosters { try roster.enrol(in: open.gradebook) }
    let intake = try ClassIntake.run(paths, terms: terms, options: options, into: open.gradebook)
    for line in intake.remarks { Screen.note(Screen.harmless(line)) }
    return intake
  }

  /// Runs the intake on a copy of the gradebook, and prints what it found.
  func showIntake(of suite: Suite) throws {
    let open = try OpenGradebook(Gradebook(copying: gradebook))
    var terms = try terms(for: suite, open)
    // Nothing is built or run, so a machine without a sandbox can check its files too.
    terms.isSandboxed = terms.isSandboxed && (try? SandboxProbe.check()) != nil
    let intake = try takeIn(terms, open)
    let timeZone = open.settings.settings.timeZone
    let header = ["file", "student", "matched by", "time (\(timeZone.identifier))", "time from"]
    let rows = intake.rows.map { row in
      let cells = [row.path, row.students.first ?? "–", row.basis ?? "–"]
      return cells
        + (row.problem.map { [$0] } ?? [
          row.time?.text(in: timeZone) ?? "", row.time?.source.description ?? "",
        ])
    }
    if !rows.isEmpty { Screen.say(table: [header] + rows) }
    try sayHeld(in: suite, open)
    try requireSubmissions(intake)
    Screen.note(
      "\nDry run: \(intake.received.count.counted("submission")) would be graded. Nothing was recorded.")
  }

  func sayHeld(in suite: Suite, _ open: OpenGradebook) throws {
    let lines = HeldSummary(try open.grades(of: open.week(suite.week)), option: open.option).lines
    for line in lines.isEmpty ? [] : [""] + lines {
      Screen.say(Screen.harmless(line), on: json ? .error : .output)
    }
  }

  func requireSubmissions(_ intake: IntakeReport) throws {
    guard intake.received.isEmpty else { return }
    Screen.complain(
      intake.rows.isEmpty
        ? "no submission was found: expected one folder or archive per student, named after the student"
        : "nothing can be graded")
    throw ExitCodes.nothingRun
  }
}
