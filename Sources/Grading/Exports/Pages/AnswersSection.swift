import Foundation
import GradePolicy
import GradebookDatabase
import HTMLPages
import Settings

/// The class report's section on what students wrote in `SUBMISSION.md`.
enum AnswersSection {
  /// Nil if no submission that counts has any answer.
  static func html(for item: GradeItem, of grades: ClassGrades, from gradebook: Gradebook) throws -> String? {
    let weeks = item.weeks.count
    var rows: [[String]] = []
    var hours: [Double] = []
    for row in grades.rows {
      // An assignment has a form for each of its weeks.
      let counted = row.pieces(of: item).compactMap(\.grade.submission)
      let latest = Dictionary(counted.map { ($0.week, $0) }) { $1 }.sorted { $0.key < $1.key }
      let forms = try latest.compactMap { week, submission in
        try gradebook.answers(of: submission).map { (week, $0) }
      }
      for (week, form) in forms {
        rows.append([
          row.student.id + (weeks > 1 ? " (\(week))" : ""), form.time, form.tools, form.difficulties,
        ])
      }
      let stated = forms.compactMap(\.1.hours)
      if !stated.isEmpty { hours.append(stated.reduce(0, +)) }
    }
    guard !rows.isEmpty else { return nil }
    return """
      <section>
      <h2>What students wrote: \(PageText.markup(item.label))</h2>
      <p>From SUBMISSION.md of the submissions that count. lab does not check these answers. \(summary(of: hours.sorted()))</p>
      \(GradingPage.table(["student", "hours", "tools", "what was hard"], rows, numbers: [], ids: [0]))
      </section>
      """
  }

  private static func summary(of hours: [Double]) -> String {
    guard let least = hours.first, let most = hours.last else { return "" }
    let median = (hours[(hours.count - 1) / 2] + hours[hours.count / 2]) / 2
    return String(
      format: "Hours stated by %d of the students: median %.4g, from %.4g to %.4g.", hours.count, median,
      least, most)
  }
}
