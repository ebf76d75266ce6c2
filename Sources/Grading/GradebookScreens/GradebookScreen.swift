import Decisions
import Exports
import Foundation
import GradePolicy
import GradebookDatabase
import Platform
import Runner
import Settings
import SharedRecords
import TerminalOutput

/// What `lab gradebook` shows on a terminal.
package struct GradebookScreen {
  package let open: OpenGradebook
  package let grades: ClassGrades
  package let columns: Int

  package init(open: OpenGradebook, grades: ClassGrades, columns: Int) {
    self.open = open
    self.grades = grades
    self.columns = columns
  }

  var timeZone: TimeZone { grades.settings.timeZone }
  /// What the commands that are shown need to find this gradebook.
  var option: String { open.option }

  // MARK: The class

  package func showClass() throws {
    guard !grades.rows.isEmpty else {
      return Screen.say(
        "This gradebook has no students yet. Run: lab grade submissions/ \(open.example.option)\(option)")
    }
    ClassTable(grades).show(columns: columns, wraps: Screen.isTerminal(.output))
    Screen.say()
    for index in grades.columns.indices { saySummary(index) }
    try sayNext()
  }

  private func saySummary(_ index: Int) {
    let item = grades.columns[index]
    let summary = ColumnSummary(of: index, in: grades)
    if summary.hasWork { Screen.say("\(Screen.harmless(item.label)): \(summary.text)") }
  }

  /// What is left to do, or what one may look at.
  private func sayNext() throws {
    var lines: [String] = []
    for item in grades.schedule.assignments {
      let states = grades.rows.map { $0.grade(in: item) }.filter { !$0.awaitsRegrade || $0.state == .held }
        .map(\.state)
      let waiting = states.count { $0 == .waiting }
      let errors = states.count { $0 == .labError }
      let held = states.count { $0 == .held }
      if held > 0 || grades.holds.contains(where: { item.overlaps($0.scope) }) {
        lines.append("\(item.name): \(held.counted("grade")) held. See why: lab gradebook held\(option)")
      }
      let parts = grades.rows.first?.pieces(of: item) ?? []
      let missing = parts.filter { !$0.grade.isClassGraded }
      if !missing.isEmpty, missing.count < parts.count {
        lines.append(
          "\(item.name): \(missing.map(\.stageNames).joined(separator: ", ")) was never graded. Run: lab grade submissions/ "
            + "\(item.scope.option)\(option)")
      }
      if waiting + errors > 0 {
        let words = [
          waiting > 0 ? "\(waiting) to be graded" : nil,
          errors > 0 ? "\(errors) ended with an error in the grader or the checks" : nil,
        ].compactMap { $0 }
        let areSent = grades.rows.map { $0.grade(in: item) }.filter {
          [.waiting, .labError].contains($0.state)
        }
        .allSatisfy { $0.submission?.timeSource == .server }
        let advice =
          areSent ? "Unless lab serve is grading them, run: lab grade" : "Run: lab grade submissions/"
        lines.append(
          "\(item.name): \(words.joined(separator: ", ")). \(advice) \(item.scope.option)\(option)")
      }
    }
    lines += open.outdatedWarnings(in: grades).map(Screen.harmless)
    for rejudging in try open.gradebook.openRejudgings() {
      lines.append(
        "\(rejudging.week) is being rejudged. See what would change: "
          + "lab gradebook rejudging --week \(rejudging.week)\(option)")
    }
    if lines.isEmpty {
      if grades.schedule.assignments.contains(where: { $0.scope.stages != nil }) {
        lines.append(
          "The course has \(grades.schedule.assignmentsWithPoints.count.counted("assignment")). List them with: lab gradebook assignments\(option)"
        )
      }
      lines.append(
        "Next: lab gradebook\(option) STUDENT explains a student's grade, \(open.example.option) "
          + "lists failed scenarios, and --help shows all commands.")
    }
    Screen.say()
    for line in lines { Screen.say(verbatim: line) }
  }

  // MARK: The assignments

  package func showAssignments() {
    let rows = grades.schedule.assignmentsWithPoints.map { item in
      let own = grades.rows.map { $0.grade(in: item) }
      let due = item.rules.due.map { TimeWords.text($0, in: timeZone) } ?? "–"
      let points = "\(item.maxPoints)" + (item.maxBonusPoints > 0 ? " +\(item.maxBonusPoints)" : "")
      let graded = "\(own.count { $0.state == .graded }) of \(own.count)"
      return [
        item.name, due, points, graded,
        item.kind == .marked ? "imported marks" : item.stages.joined(separator: " "),
      ]
    }
    Screen.say(table: [["assignment", "due (\(timeZone.identifier))", "points", "graded", "stages"]] + rows)
  }

  // MARK: A week or an assignment

  /// Shows the failed scenarios of the only column.
  package func showFailures() throws {
    let item = grades.columns[0]
    guard item.kind != .marked else { return try showClass() }
    let statistics = ScenarioStatistics(grades, column: 0, scores: try open.scores(of: item))
    saySummary(0)
    defer { sayOutdated() }
    guard !statistics.lines.isEmpty else {
      if grades.rows.contains(where: \.cells[0].awaitsRegrade) { return }
      return Screen.say(
        "Nothing is graded in \(item.name). Run: lab grade submissions/ \(item.scope.option)\(option)")
    }
    let failing = statistics.lines.filter { $0.failed > 0 }
    Screen.say()
    let layout = TableLayout(widths: [10, 10], gap: 2, rightAligned: [0])
    for line in failing.sorted(by: { $0.failed > $1.failed }) {
      let count = "\(line.failed) of \(line.failed + line.passed)"
      let bar = String(repeating: "█", count: (10 * line.failed + 5) / max(1, line.failed + line.passed))
      let text = layout.line([count, bar, Screen.pad(verbatim: line.scenario, 14) + " " + line.title])
      Screen.say(verbatim: Screen.harmlessLine(text, columns: columns))
    }
    if !statistics.unjudged.isEmpty {
      Screen.say(
        verbatim:
          Screen.harmlessLine(
            "No scenario results for: \(statistics.unjudged.joined(separator: " "))", columns: columns * 3))
    }
    let first = failing.max { $0.failed < $1.failed }
    Screen.say()
    Screen.say(
      first.map {
        "Failed scenarios, most frequent first. See who failed and why: lab gradebook "
          + "\($0.scenario)\(option)"
      }
        ?? "All graded students passed every scenario.")
  }

  package func showScenario(_ name: String) throws {
    let item = grades.columns[0]
    let scores = try open.scores(of: item)
    let known = Set(scores.values.flatMap { $0.map(\.scenario) })
    guard let scenario = known.first(where: { $0.lowercased() == name.lowercased() }) else {
      let near = NearestName.of(name, among: known.sorted())
      throw UsageError(
        "no student has a result for the scenario \"\(name)\"."
          + (near.map { " Did you mean: lab gradebook \($0)\(option)" }
            ?? " To list them: lab gradebook \(item.scope.option)\(option)"))
    }
    defer { sayOutdated() }
    var passed = 0
    var lines: [String] = []
    for row in grades.rows {
      guard let score = row.cells[0].scores(among: scores).first(where: { $0.scenario == scenario })
      else { continue }
      if score.outcome == "passed" {
        passed += 1
      } else {
        let words =
          "\(Screen.pad(verbatim: row.student.id, 16)) \(Self.words(score.outcome)): \(score.message?.english ?? "")"
        lines.append("  " + Screen.harmlessLine(words, columns: columns - 2))
      }
    }
    Screen.say("\(scenario): \(passed) passed, \(lines.count) did not")
    for line in lines { Screen.say(verbatim: line) }
  }

  private func sayOutdated() {
    for warning in open.outdatedWarnings(in: grades) { Screen.say(verbatim: Screen.harmless(warning)) }
  }

  // MARK: Words

  func moment(_ milliseconds: Int) -> String {
    TimeWords.text(Date(timeIntervalSince1970: Double(milliseconds) / 1_000), in: timeZone)
  }

  static func words(_ outcome: String) -> String { Outcome(rawValue: outcome)?.words.english ?? outcome }
}
