import GradePolicy
import GradebookDatabase
import Platform
import SharedRecords
import TerminalOutput

/// What a student got, in a line.
package struct GradedLine {
  package let text: String

  /// - Parameters:
  ///   - trouble: What went wrong, in words.
  ///   - grade: What exports will hold. It is shown if it differs from the points for the code.
  ///   - isExercise: Whether an error may also come from an author's checks.
  package init(
    _ student: String, _ attempt: FinishedAttempt?, _ trouble: String?, grade: Grade?, isExercise: Bool
  ) {
    let name = Screen.pad(verbatim: Screen.harmless(student), 16)
    guard let attempt, trouble == nil else {
      let state = isExercise ? "not graded" : "error in lab"
      text = "\(name) \(Screen.paint(verbatim: state, .red)), \(trouble ?? "it has no result")"
      return
    }
    let most = attempt.attempt.stages.filter { !$0.isBonus }.reduce(0) { $0 + $1.maxPoints }
    let bonus = attempt.bonusPoints > 0 ? " +\(attempt.bonusPoints)" : ""
    let first = attempt.scores.first { $0.outcome != "passed" }
    let reason =
      attempt.end.message?.english ?? first.map { "\($0.scenario): \($0.message?.english ?? $0.outcome)" }
      ?? ""
    let marks = attempt.end.remarks.isEmpty ? "" : "(\(attempt.end.remarks.count.counted("remark"))) "
    let isSame = grade?.hundredths == 100 * (attempt.points + attempt.bonusPoints)
    let causes = grade?.parts.filter { $0.kind == .late || $0.kind == .adjustment }.map { "\($0.kind)" } ?? []
    let cause =
      causes.isEmpty || grade?.state == .held ? "" : " (\(Set(causes).sorted().joined(separator: ", ")))"
    let final = grade.flatMap { isSame ? nil : "→ grade: \($0.shortWords)\(cause)  " } ?? ""
    text =
      "\(name) \(Screen.pad(verbatim: "\(attempt.points)/\(most)\(bonus)", 11)) \(final)\(marks)"
      + Screen.harmlessLine(reason.split(separator: "\n").first.map(String.init) ?? "", columns: 90)
  }
}
