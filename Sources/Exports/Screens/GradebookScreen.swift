import Foundation
import Grades
import Intake
import Platform
import Records
import Registrar
import Reports
import Runner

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

  private var timeZone: TimeZone { grades.settings.timeZone }
  /// What the commands that are shown need to find this gradebook.
  private var option: String { open.option }

  // MARK: The class

  package func showClass() throws {
    guard !grades.rows.isEmpty else {
      return Screen.say(
        "This gradebook has no students yet. Run: lab grade submissions/ --week "
          + "\(open.exampleWeek)\(option)"
      )
    }
    let points = 9
    let names = max(16, min(columns, 110) - 9 - points * (grades.weeks.count + 1))
    func line(_ name: String, _ cells: [String]) -> String {
      Screen.pad(Screen.harmlessLine(name, columns: names), names + 1)
        + cells.map { Self.right($0, points) }.joined()
    }
    Screen.say(
      Screen.paint(line(grades.settings.course, grades.weeks.map(\.week) + ["total"]), .bold))
    Screen.say(
      Screen.paint(line("of", grades.weeks.map { "\($0.maxPoints)" } + ["\(grades.total.maxPoints)"]), .grey))
    let shares = grades.weeks.compactMap { grades.total.percentageHundredths(of: $0.week) }
    if !shares.isEmpty {
      Screen.say(Screen.paint(line("weight", shares.map { Decimals.text(hundredths: $0) + "%" }), .grey))
    }
    for row in grades.rows {
      let name = row.student.name.isEmpty ? row.student.id : "\(row.student.id) \(row.student.name)"
      Screen.say(line(name, row.weeks.map(\.shortWords) + [row.total.map(Decimals.text(hundredths:)) ?? "–"]))
    }
    Screen.say()
    for index in grades.weeks.indices { sayWeek(index) }
    try sayNext()
  }

  private func sayWeek(_ index: Int) {
    let week = grades.weeks[index]
    let handedIn = grades.rows.filter { $0.weeks[index].submission != nil }
    guard !handedIn.isEmpty else { return }
    let spread = PointSpread(handedIn.compactMap { $0.weeks[index].hundredths }, most: 100 * week.maxPoints)
    Screen.say("\(week.week) \(week.title): \(spread.summary(missing: grades.rows.count - handedIn.count))")
  }

  /// What is left to do, or what one may look at.
  private func sayNext() throws {
    var lines: [String] = []
    for (index, week) in grades.weeks.enumerated() {
      let states = grades.rows.map { $0.weeks[index].state }
      let waiting = states.count { $0 == .waiting }
      let errors = states.count { $0 == .labError }
      let held = states.count { $0 == .held }
      if held > 0 || grades.holds.contains(where: { $0.week == week.week }) {
        lines.append("\(week.week): \(held.counted("grade")) held. See why: lab gradebook held\(option)")
      }
      if waiting + errors > 0 {
        let words = [
          waiting > 0 ? "\(waiting) to be graded" : nil,
          errors > 0 ? "\(errors) ended with an error in lab" : nil,
        ].compactMap { $0 }
        lines.append(
          "\(week.week): \(words.joined(separator: ", ")). Run: lab grade submissions/ --week "
            + "\(week.week)\(option)")
      }
    }
    for rejudging in try open.gradebook.openRejudgings() {
      lines.append(
        "\(rejudging.week) is being rejudged. See what would change: "
          + "lab gradebook rejudging --week \(rejudging.week)\(option)")
    }
    if lines.isEmpty {
      lines.append(
        "Next: lab gradebook\(option) STUDENT explains a student's grade, --week \(open.exampleWeek) "
          + "lists failed scenarios, and --help shows all commands.")
    }
    Screen.say()
    for line in lines { Screen.say(line) }
  }

  // MARK: A week

  package func showWeek(_ week: CourseWeek) throws {
    guard let index = grades.weeks.firstIndex(of: week) else { return }
    let statistics = ScenarioStatistics(
      grades, week: week.week, scores: try open.gradebook.countingScores(week: week.week))
    sayWeek(index)
    guard !statistics.lines.isEmpty else {
      return Screen.say(
        "Nothing is graded in \(week.week). Run: lab grade submissions/ --week \(week.week)\(option)")
    }
    let failing = statistics.lines.filter { $0.failed > 0 }
    Screen.say()
    for line in failing.sorted(by: { $0.failed > $1.failed }) {
      let count = "\(line.failed) of \(line.failed + line.passed)"
      let bar = String(repeating: "█", count: (10 * line.failed + 5) / max(1, line.failed + line.passed))
      let text =
        "\(Self.right(count, 10))  \(Screen.pad(bar, 10))  \(Screen.pad(line.scenario, 14)) \(line.title)"
      Screen.say(Screen.harmlessLine(text, columns: columns))
    }
    if !statistics.unjudged.isEmpty {
      Screen.say(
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

  package func showScenario(_ name: String, in week: CourseWeek) throws {
    let scores = try open.gradebook.countingScores(week: week.week)
    let known = Set(scores.values.flatMap { $0.map(\.scenario) })
    guard let scenario = known.first(where: { $0.lowercased() == name.lowercased() }) else {
      let near = NearestName.of(name, among: known.sorted())
      throw UsageError(
        "no student has a result for the scenario \"\(name)\"."
          + (near.map { " Did you mean: lab gradebook \($0)\(option)" }
            ?? " To list them: lab gradebook --week \(week.week)\(option)"))
    }
    var passed = 0
    var lines: [String] = []
    for row in grades.rows {
      guard let grade = row.weeks.first(where: { $0.week == week.week }),
        let score = grade.scores(among: scores).first(where: { $0.scenario == scenario })
      else { continue }
      if score.outcome == "passed" {
        passed += 1
      } else {
        let words = "\(Screen.pad(row.student.id, 16)) \(Self.words(score.outcome)): \(score.message ?? "")"
        lines.append("  " + Screen.harmlessLine(words, columns: columns - 2))
      }
    }
    Screen.say("\(scenario): \(passed) passed, \(lines.count) did not")
    for line in lines { Screen.say(line) }
  }

  // MARK: A student

  package func showStudent(_ student: Student, week: CourseWeek?) throws {
    guard let row = grades.row(of: student.id) else { return }
    Screen.say(
      Screen.paint(Screen.harmlessLine("\(student.id)  \(student.details)", columns: columns), .bold))
    for (course, grade) in zip(grades.weeks, row.weeks) where week == nil || week == course {
      try show(grade, of: student, in: course)
    }
    Screen.say()
    let id = student.id.asShellWord
    Screen.say("Change points:    lab gradebook adjust \(id) \(open.exampleWeek) -3\(option) --reason \"…\"")
    Screen.say(
      "Give more time:   lab gradebook extend \(id) \(open.exampleWeek) \"2 days\"\(option) --reason \"…\"")
  }

  private func show(_ grade: WeekGrade, of student: Student, in week: CourseWeek) throws {
    let submissions = try open.gradebook.submissions(week: week.week, student: student.id)
    guard !submissions.isEmpty || !grade.parts.isEmpty || !grade.notes.isEmpty || grade.state == .held else {
      return
    }
    Screen.say()
    Screen.say(
      Screen.paint("\(week.week) \(week.title): \(grade.shortWords) of \(week.maxPoints)", .bold)
        + (grade.dueDate.map { ", due \(TimeWords.text($0, in: timeZone))" } ?? ""))
    for part in grade.parts {
      let most = part.maxHundredths.map { " of \(Decimals.text(hundredths: $0))" } ?? ""
      let points = Screen.pad(Self.right(Decimals.text(hundredths: part.hundredths), 8) + most, 16)
      Screen.say("\(points) \(Screen.harmlessLine(StudentFeedback.label(of: part), columns: columns - 17))")
    }
    for note in grade.notes { Screen.say("         · \(Screen.harmlessLine(note, columns: columns - 11))") }
    if grade.state == .held {
      Screen.say("         · held; see why: lab gradebook held --week \(week.week)\(option)")
    }
    var told: Set<String> = []
    for submission in submissions.reversed() {
      let stages = grade.stages.filter { $0.digest == submission.digest }.map(\.id)
      let isShared = !stages.isEmpty && stages.count < grade.stages.count
      let mark =
        isShared
        ? ", counts for \(stages.joined(separator: ", "))"
        : submission.id == grade.submission?.id ? ", counts" : ""
      let words =
        "submitted \(ReceivedTime(of: submission).description(in: timeZone))\(mark)"
      Screen.say("  " + words)
      Screen.say(
        "    digest \(submission.digest.prefix(12)), "
          + Screen.harmlessLine(submission.source, columns: columns - 25))
      for dropped in submission.dropped {
        Screen.say("    left out: " + Screen.harmlessLine(dropped, columns: columns - 14))
      }
      guard told.insert(submission.digest).inserted else { continue }
      for attempt in try open.gradebook.attempts(at: submission.digest, week: week.week).reversed() {
        show(attempt, counts: attempt.identity == grade.result?.identity)
      }
    }
  }

  private func show(_ attempt: FinishedAttempt, counts: Bool) {
    let bonus = attempt.bonusPoints > 0 ? " and \(attempt.bonusPoints) bonus points" : " points"
    let conditions = attempt.attempt.conditions
    let head =
      "graded \(moment(attempt.finishedMilliseconds)) by \(attempt.who): \(Self.words(attempt.end.outcome)), "
      + "\(attempt.points)\(bonus)\(counts ? ", counts" : "")"
    let seeds =
      GradingTerms.searchedAllSeeds(conditions)
      ? "all seeds" : "\(conditions.seedsPerScenario) seeds per scenario"
    let how =
      "\(attempt.attempt.reason); \(seeds), lab \(attempt.attempt.labVersion), "
      + (conditions.isSandboxed ? attempt.attempt.sandbox : "WITHOUT A SANDBOX")
    Screen.say("    " + Screen.harmlessLine(head, columns: columns - 4))
    Screen.say(Screen.paint("      " + Screen.harmlessLine(how, columns: columns - 6), .grey))
    let notes = [attempt.end.message].compactMap { $0 } + attempt.end.remarks.map { "! " + $0 }
    for note in notes { Screen.say("      " + Screen.harmlessLine(note, columns: columns - 6)) }
    let failing = attempt.scores.filter { $0.outcome != "passed" }
    guard counts else {
      // Of an attempt that does not count, the names are enough.
      let names = failing.map(\.scenario).joined(separator: " ")
      if !names.isEmpty { Screen.say("      ✘ " + Screen.harmlessLine(names, columns: columns - 8)) }
      return
    }
    for score in failing {
      let words =
        "✘ \(score.scenario) \(score.points)/\(score.maxPoints) \(score.message ?? Self.words(score.outcome))"
      Screen.say("      " + Screen.harmlessLine(words, columns: columns - 6))
    }
  }

  // MARK: Words

  private func moment(_ milliseconds: Int) -> String {
    TimeWords.text(Date(timeIntervalSince1970: Double(milliseconds) / 1_000), in: timeZone)
  }

  private static func words(_ outcome: String) -> String { Outcome(rawValue: outcome)?.words ?? outcome }

  static func right(_ text: String, _ width: Int) -> String {
    String(repeating: " ", count: max(1, width - text.count)) + text
  }
}
