/// Cells that a sheet shows as one. A workbook stores their value only in the first.
struct MergedRange {
  private let lines: ClosedRange<Int>
  private let columns: ClosedRange<Int>

  /// Reads a reference such as "B2:B4".
  init?(_ reference: String) {
    let corners = reference.split(separator: ":")
    let columns = corners.compactMap { Workbook.column(of: String($0)) }
    let lines = corners.compactMap { Int($0.drop(while: \.isLetter)) }
    guard columns.count == corners.count, lines.count == corners.count,
      let left = columns.min(), let right = columns.max(), let top = lines.min(), let bottom = lines.max()
    else { return nil }
    self.lines = top...bottom
    self.columns = left...right
  }

  /// The rows with each range's value in all of its cells, such as a team's name beside each member.
  ///
  /// A range that is alone in its row is a title, and a column without cells of its own only makes its neighbour wider. Both stay as they are.
  static func filling(_ rows: [Table.Row], in ranges: [MergedRange]) throws(Table.Problem) -> [Table.Row] {
    guard !ranges.isEmpty else { return rows }
    let places = Dictionary(rows.enumerated().map { ($1.line, $0) }) { $1 }
    let usedColumns = Set(rows.flatMap { row in row.cells.indices.filter { !row.cells[$0].isEmpty } })
      .sorted()
    var cells = rows.map(\.cells)
    var size = 0
    for range in ranges {
      guard let top = places[range.lines.lowerBound] else { continue }
      let first = range.columns.lowerBound
      let value = rows[top].cells.dropFirst(first).first ?? ""
      let isTitle = rows[top].cells.count(where: { !$0.isEmpty }) == 1
      let columns = isTitle ? [first] : usedColumns.filter(range.columns.contains)
      for place in rows.indices[top...].prefix(while: { rows[$0].line <= range.lines.upperBound }) {
        // Ranges can make the table far larger than its file.
        size += (value.utf8.count + 1) * columns.count + usedColumns.count
        guard size <= Table.maxBytes else { throw Table.tooLarge }
        for column in columns where column < cells[place].count || !value.isEmpty {
          cells[place] += Array(repeating: "", count: max(0, column + 1 - cells[place].count))
          cells[place][column] = value
        }
      }
    }
    return zip(rows, cells).map { Table.Row(line: $0.line, cells: $1) }
  }
}
