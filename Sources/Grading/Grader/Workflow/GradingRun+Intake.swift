import Curriculum
import Decisions
import Foundation
import GradePolicy
import GradebookDatabase
import Intake
import Platform
import Rosters
import Runner
import Settings
import SharedRecords
import TerminalOutput

extension GradingRun {
  private static let ordinarySeeds = 20

  /// The terms of each week. Warns if they are weaker than `lab test`, and throws if a private scenario has gone missing.
  package func terms() throws -> [GradingTerms] {
    for suite in suites { try suite.requireRunnable() }
    let scenarios = try open.privateScenarios()
    let terms = try suites.map { try self.terms(for: scenarios.added(to: $0)) }
    if let weakest = terms.filter({ !$0.searchesAllSeeds }).max(by: { $0.missingSeeds < $1.missingSeeds }),
      weakest.missingSeeds > 0
    {
      let origin =
        options.seeds == nil
        ? "\"seeds: \(weakest.seeds)\" in \(SettingsFile.name)" : "--seeds \(weakest.seeds)"
      Screen.warn(
        "\(origin) is too few: lab test runs up to \(weakest.seeds + weakest.missingSeeds) seeds per scenario, so bugs that it finds can get full "
          + "points. Leave it out to grade as strictly as lab test.")
    }
    for terms in terms where options.rejudge == nil {
      try open.requireUsedScenarios(in: terms.stages, of: terms.suite)
    }
    return terms
  }

  /// The terms that the options and the settings ask for.
  func terms(for suite: Suite) throws -> GradingTerms {
    let asked = options.seeds ?? open.settings.settings.rules(of: suite.week).seedsPerScenario
    var terms = GradingTerms(
      suite, key: try open.gradebook.seedKey(week: suite.week), seeds: asked ?? Self.ordinarySeeds,
      isSandboxed: options.isSandboxed, settings: open.settings.text, reason: "lab grade")
    terms.searchesAllSeeds = asked == nil
    terms.program = open.program
    let due = suite.stages.map(\.id).filter(item.stages.contains)
    if item.kind != .week, (1..<suite.stages.count).contains(due.count) { terms.onlyStages = due }
    return terms
  }

  /// Reads the rosters, the times and the submissions into the gradebook.
  func takeIn(_ terms: [GradingTerms]) throws -> [Batch] {
    let settings = open.settings.settings
    var intake = open.intakeOptions(for: item)
    intake.trustsFileTimes = options.trustsFileTimes
    intake.updatesTeams = options.updatesTeams
    intake.correctsTimes = options.correctsTimes
    intake.received = try options.received.map { try open.date($0, option: "--received: ") }
    intake.receivedNamesZone = options.received.map(TypedDate.namesZone) ?? false
    let rosters = try options.rosters.map(RosterFile.init)
    if let path = options.times ?? rosters.last(where: \.roster.hasTimes)?.path {
      let content = try Roster.contents(ofFile: path)
      intake.times = try SubmissionTimes(content, name: path, timeZone: settings.timeZone)
      try open.gradebook.remember([InputFile.input(at: path, content: content, kind: InputFile.times)])
    }
    for roster in rosters {
      for line in try open.enrol(roster, teams: options.updatesTeams ? .allRows : .grading(item)) {
        Screen.note(Text(verbatim: Screen.harmless(line)))
      }
    }
    for other in open.schedule.assignments(in: item) where item.kind == .week && other.weeks.count > 1 {
      let rest = other.stages.filter { !item.stages.contains($0) }.joined(separator: ", ")
      Screen.warn(
        "\(other.name) also has \(rest), which \(item.scope.option) does not grade. To grade all of it, use \(other.scope.option)"
      )
    }
    if options.updatesTeams { try warnOfReplacedTeams() }
    let sent = try takeInUploads()
    if options.paths.isEmpty { try requireSentWork() }
    intake.uploadPaths = Set(selectedUploads.map(\.path.absolutePath))
    var told: Set<String> = []
    return try terms.map { terms in
      var report = sent[terms.suite.week] ?? IntakeReport()
      if options.paths.isEmpty {
        // The gradebook has the code of uploads whose files were deleted.
        let recorded = try open.gradebook.submissions(sentFor: item, week: terms.suite.week)
        report.select(
          for: item, adding: try recorded.filter { try !open.gradebook.paths(of: $0.digest).isEmpty })
        if report.rows.isEmpty, !recorded.isEmpty {
          Screen.note("The uploaded files are not in workshop/, so the recorded code keeps its teams.")
        }
      } else {
        report.append(try ClassIntake.run(options.paths, terms: terms, options: intake, into: open.gradebook))
      }
      report.add(stored: try storedSubmissionsToGrade().filter { $0.week == terms.suite.week })
      for line in report.remarks where told.insert(line).inserted {
        Screen.note(Text(verbatim: Screen.harmless(line)))
      }
      return Batch(terms: terms, intake: report)
    }
  }

  /// The submissions that are graded again whether or not the command names their files.
  func storedSubmissionsToGrade() throws -> [Submission] {
    let records = try open.records()
    let outdated = item.parts.flatMap {
      records.outdatedSubmissions(for: $0, includingReleased: options.rejudge != nil)
    }
    guard options.rejudge != nil, options.paths.isEmpty else {
      return try outdated + (options.paths.isEmpty ? awaitedSubmissions() : [])
    }
    return try records.submissions.filter {
      try item.overlaps($0.scope) && !open.gradebook.paths(of: $0.digest).isEmpty
    }
  }

  /// The submissions without a result that may count in place of a graded one.
  func awaitedSubmissions() throws -> [Submission] {
    try open.grades(of: item).rows.flatMap { $0.pieces(of: item).flatMap(\.awaited) }
  }

  private func warnOfReplacedTeams() throws {
    let teams = try ClassTeams(open.gradebook)
    let roster = try open.gradebook.students()
    for assignment in open.schedule.assignments(in: item) where teams.lastNaming(in: assignment) != nil {
      guard !teams.students(roster, in: assignment).withOtherTeammates(than: roster).isEmpty else { continue }
      Screen.warn(
        "--update-teams replaces the teams that you named for \(assignment.name) with the class roster's. "
          + "To use yours, name them again, and leave out --update-teams")
    }
  }

  /// Runs the intake, and prints what it found. The gradebook must be a copy.
  package func showIntake() throws {
    let batches = try takeIn(terms())
    let timeZone = open.settings.settings.timeZone
    let header = ["file", "student", "matched by", "time (\(timeZone.identifier))", "time from"]
    for batch in batches where !batch.intake.rows.isEmpty {
      let rows = batch.intake.rows.map { row in
        let cells = [row.path, row.students.first ?? "–", row.basis ?? "–"]
        return cells
          + (row.problem.map { [$0] } ?? [
            row.time?.text(in: timeZone).english ?? "", row.time?.source.description ?? "",
          ])
      }
      if batches.count > 1 { Screen.say("\n\(item.name), \(batch.terms.suite.week):") }
      Screen.say(table: [header] + rows)
    }
    try sayHeld()
    try requireSubmissions(in: batches)
    let released = try ReleasedResults(in: open.gradebook)
    let graded = try batches.flatMap { batch in
      guard options.rejudge == nil else { return batch.intake.received }
      let plan = try released.plan(batch.intake.received.map(\.digest), under: batch.terms)
      if let remark = plan.remark { Screen.note(Text(verbatim: "\n" + remark)) }
      let digests = Set(plan.groups.flatMap(\.digests))
      return batch.intake.received.filter { digests.contains($0.digest) }
    }
    let count = Set(graded.map { [$0.student, $0.source] }).count
    Screen.note("\nDry run: \(count.counted("submission")) would be graded. Nothing was recorded.")
  }

  func sayHeld() throws {
    let lines = HeldSummary(try open.grades(of: item), option: open.option).lines
    for line in lines.isEmpty ? [] : [""] + lines {
      Screen.say(verbatim: Screen.harmless(line), on: options.printsJSON ? .error : .output)
    }
  }

  func requireSubmissions(in batches: [Batch]) throws {
    guard batches.allSatisfy(\.intake.received.isEmpty) else { return }
    Screen.complain(
      batches.allSatisfy(\.intake.rows.isEmpty)
        ? "no submission was found: expected one folder or archive per student, named after the student"
        : "nothing can be graded")
    throw Failure.nothingToGrade
  }
}

extension GradingTerms {
  /// How many more seeds `lab test` runs in the scenario that has the most.
  fileprivate var missingSeeds: Int {
    (stages.flatMap(\.scenarios).map(\.seeds).max() ?? 0) - parameters.seeds
  }
}
