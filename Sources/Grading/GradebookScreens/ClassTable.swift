import GradePolicy
import GradebookDatabase
import Platform
import Settings
import TerminalOutput

/// The table of `lab gradebook`: a row per student, and a column per week or assignment.
struct ClassTable {
  private static let minNameWidth: Int = 16
  /// Longer names are cut before the columns get narrower.
  private static let maxNameWidth: Int = 26

  /// The first cell of each row.
  private let names: [String]
  /// The other cells, by column.
  private let cells: [[String]]
  private let headerRows: Int

  init(_ grades: ClassGrades) {
    let isWeighted = grades.total?.isWeighted == true
    headerRows = isWeighted ? 3 : 2
    names =
      [grades.settings.course, "of"] + (isWeighted ? ["weight"] : []) + grades.rows.map(\.student.label)
    let totals = grades.rows.map { $0.total.map(Decimals.text(hundredths:)) ?? "–" }
    cells =
      grades.columns.enumerated().map { index, item in
        let share = grades.total?.percentageHundredths(of: item).map { [Decimals.text(hundredths: $0) + "%"] }
        let points =
          item.maxPoints == 0 && item.maxBonusPoints > 0 ? "+\(item.maxBonusPoints)" : "\(item.maxPoints)"
        return [item.name, points] + (share ?? []) + grades.rows.map(\.cells[index].markedWords)
      } + [["total", "\(grades.maxPoints)"] + (isWeighted ? [""] : []) + totals]
  }

  /// - Parameter wraps: Whether the columns that do not fit continue in another table below.
  func show(columns: Int, wraps: Bool) {
    let longest = min(Self.maxNameWidth, names.map(\.displayColumns).max() ?? 0)
    let room = columns - Self.minNameWidth - 1
    let needed = cells.map { ($0.map(\.displayColumns).max() ?? 0) + 2 }
    let wide = needed.map { max(9, $0 - 1) }
    let widths = wide.reduce(0, +) + longest < columns ? wide : needed
    var blocks: [[Int]] = [[]]
    for index in cells.indices {
      let used = blocks[blocks.count - 1].reduce(0) { $0 + widths[$1] }
      if wraps, used > 0, used + widths[index] > room { blocks.append([]) }
      blocks[blocks.count - 1].append(index)
    }
    let widest = blocks.map { $0.reduce(0) { $0 + widths[$1] } }.max() ?? 0
    let nameWidth = max(
      Self.minNameWidth, min(columns, 110) - 9 - widest, wraps ? min(longest, columns - 1 - widest) : longest)
    for (number, block) in blocks.enumerated() {
      if number > 0 { Screen.say() }
      let layout = TableLayout(
        widths: [nameWidth + 1] + block.map { widths[$0] }, gap: 0,
        rightAligned: Set(block.indices.map { $0 + 1 }))
      for (row, name) in names.enumerated() {
        let line = layout.line([Screen.harmlessLine(name, columns: nameWidth)] + block.map { cells[$0][row] })
        Screen.say(verbatim: row < headerRows ? Screen.paint(verbatim: line, row == 0 ? .bold : .grey) : line)
      }
    }
  }
}
