import Decisions
import Exports
import Foundation
import GradePolicy
import GradebookDatabase
import Intake
import Platform
import Settings
import SharedRecords
import TerminalOutput

/// One student's grades, submissions and attempts.
extension GradebookScreen {
  package func showStudent(_ student: Student) throws {
    guard let row = grades.row(of: student.id) else { return }
    Screen.say(
      verbatim: Screen.paint(
        verbatim: Screen.harmlessLine("\(student.id)  \(student.details)", columns: columns), .bold))
    let shown = try zip(grades.columns, row.cells).map {
      ($0, $1, try open.submissions(of: student, for: $0))
    }
    .filter { item, grade, submissions in
      !submissions.isEmpty || !grade.notes.isEmpty || grade.state != .notSubmitted || !grade.parts.isEmpty
        || row.pieces(of: item).contains(where: \.grade.isClassGraded)
    }
    for (item, grade, submissions) in shown { try show(grade, in: item, of: row, submissions) }
    if shown.isEmpty { Screen.say("\nNothing is submitted, and nothing is graded for the class yet.") }
    Screen.say()
    let (id, example) = (student.id.asShellWord, shown.last?.0.name ?? open.example.name)
    Screen.say("Change points:    lab gradebook adjust \(id) \(example) -3\(option) --reason \"…\"")
    Screen.say("Give more time:   lab gradebook extend \(id) \(example) \"2 days\"\(option) --reason \"…\"")
  }

  private func show(_ grade: Grade, in item: GradeItem, of row: ClassGrades.Row, _ submissions: [Submission])
    throws
  {
    let pieces = row.pieces(of: item)
    Screen.say()
    Screen.say(
      Screen.paint("\(Screen.harmless(item.label)): \(grade.markedWords) of \(item.maxPoints)", .bold)
        + (grade.dueDate.map { ", due \(TimeWords.text($0, in: timeZone))" } ?? ""))
    for part in grade.parts {
      let most = part.maxHundredths.map { " of \(Decimals.text(hundredths: $0))" } ?? ""
      let points = Screen.pad(
        verbatim: Decimals.text(hundredths: part.hundredths).rightAligned(inColumns: 8) + most, 16)
      Screen.say(
        "\(points) \(Screen.harmlessLine(StudentFeedback.label(of: part).english, columns: columns - 17))")
    }
    for note in grade.notes {
      Screen.say("         · \(Screen.harmlessLine(note.english, columns: columns - 11))")
    }
    if !grade.outdated.isEmpty {
      Screen.say(
        verbatim: Screen.harmless(open.warning(about: grade.outdated, of: [row.student.id], in: item)))
    }
    if grade.state == .held {
      Screen.say("         · held; see why: lab gradebook held \(item.scope.option)\(option)")
    }
    if submissions.isEmpty, item.kind != .marked { Screen.say("  nothing submitted") }
    var told: Set<String> = []
    for submission in submissions.reversed() {
      func stages(_ matches: (PartGrade) -> Bool, _ words: String) -> String {
        let own = pieces.filter(matches)
        return own.isEmpty
          ? ""
          : own.count == pieces.count
            ? words : "\(words) for \(own.map(\.stageNames).joined(separator: ", "))"
      }
      let mark =
        stages({ $0.grade.submission == submission }, ", counts")
        + stages({ $0.excluded.contains(submission) }, ", after the hard stop")
      let words =
        "#\(submission.id) submitted \(ReceivedTime(of: submission).description(in: timeZone))\(mark)"
      Screen.say(verbatim: "  " + words)
      Screen.say(
        verbatim:
          "    digest \(submission.digest.prefix(12)), "
          + Screen.harmlessLine(submission.source, columns: columns - 25))
      for dropped in submission.dropped {
        Screen.say(verbatim: "    left out: " + Screen.harmlessLine(dropped, columns: columns - 14))
      }
      guard told.insert(submission.digest).inserted else { continue }
      for attempt in try open.gradebook.attempts(at: submission.digest, week: submission.week).reversed()
      where item.overlaps(Scope(week: submission.week, stages: attempt.attempt.conditions.onlyStages)) {
        let stages = grade.stages.filter { $0.attempt == attempt.identity }.map(\.id)
        show(
          attempt, counts: pieces.contains { $0.results.contains { $0.identity == attempt.identity } },
          stages: stages)
      }
    }
  }

  private func show(_ attempt: FinishedAttempt, counts: Bool, stages: [String]) {
    let required = attempt.attempt.stages.filter { !$0.isBonus }
    let maxPoints = required.reduce(0) { $0 + $1.maxPoints }
    let rules = grades.settings.rules(of: attempt.attempt.week)
    let worth = required.reduce(0) { $0 + rules.worth(of: $1).points }
    let bonus = attempt.bonusPoints > 0 ? " and \(attempt.bonusPoints.counted("bonus point"))" : ""
    let scaled = required.reduce(0) { sum, stage in
      let earned = attempt.scores.filter { $0.stage == stage.id }.reduce(0) { $0 + $1.points }
      return sum + rules.worth(of: stage).hundredths(for: earned, of: stage.maxPoints)
    }
    let own =
      worth == maxPoints
      ? attempt.points.counted("point")
      : "\(attempt.points) of \(maxPoints), scaled to \(Decimals.text(hundredths: scaled)) of \(worth)"
    let points = own + bonus
    let conditions = attempt.attempt.conditions
    let head =
      "graded \(moment(attempt.finishedMilliseconds)) by \(attempt.who): \(Self.words(attempt.end.outcome)), "
      + "\(points)\(counts ? ", counts" : "")"
    let seeds =
      GradingTerms.searchedAllSeeds(conditions)
      ? "all seeds" : "\(conditions.seedsPerScenario.counted("seed")) per scenario"
    let how =
      "\(attempt.attempt.reason); \(seeds), lab \(attempt.attempt.labVersion), "
      + (conditions.isSandboxed ? attempt.attempt.sandbox : "WITHOUT A SANDBOX")
    Screen.say(verbatim: ("    " + Screen.harmless(head)).folded(toColumns: columns))
    Screen.say(
      verbatim: Screen.paint(verbatim: "      " + Screen.harmlessLine(how, columns: columns - 6), .grey))
    let notes = [attempt.end.message?.english].compactMap { $0 } + attempt.end.remarks.map { "! " + $0 }
    for note in notes { Screen.say(verbatim: "      " + Screen.harmlessLine(note, columns: columns - 6)) }
    let failing = attempt.scores.filter { $0.outcome != "passed" }
    guard counts else {
      // Of an attempt that does not count, the names are enough.
      let names = failing.map(\.scenario).joined(separator: " ")
      if !names.isEmpty {
        Screen.say(verbatim: "      ✘ " + Screen.harmlessLine(names, columns: columns - 8))
      }
      return
    }
    for score in failing where stages.contains(score.stage) {
      let words =
        "✘ \(score.scenario) \(score.points)/\(score.maxPoints) \(score.message?.english ?? Self.words(score.outcome))"
      Screen.say(verbatim: "      " + Screen.harmlessLine(words, columns: columns - 6))
    }
  }
}
