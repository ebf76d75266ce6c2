import GradePolicy
import Settings

/// How the class did in one column, for the gradebook's screen and the class report.
package struct ColumnSummary {
  package let spread: PointSpread
  /// Whether any student has a submission or a mark.
  package let hasWork: Bool
  private let missing: Int

  package init(of index: Int, in grades: ClassGrades) {
    let cells = grades.rows.map { $0.cells[index] }.filter { $0.state != .excused }
    let submitted = cells.filter { $0.submission != nil || $0.state == .graded }
    spread = PointSpread(submitted.compactMap(\.hundredths), most: 100 * grades.columns[index].maxPoints)
    hasWork = !submitted.isEmpty
    missing = cells.count - submitted.count
  }

  package var text: String { spread.summary(missing: missing) }
}
