/// The columns of a table on the terminal.
package struct TableLayout: Sendable {
  private let widths: [Int]
  private let gap: String
  private let rightAligned: Set<Int>

  /// Columns of fixed widths, for rows that appear one by one.
  ///
  /// - Parameter rightAligned: The indices of the columns whose cells end at their right edge.
  package init(widths: [Int], gap: Int = 1, rightAligned: Set<Int> = []) {
    self.widths = widths
    self.gap = String(repeating: " ", count: gap)
    self.rightAligned = rightAligned
  }

  /// Columns that are as wide as their widest cells.
  package init(fitting rows: [[String]], gap: Int = 2, rightAligned: Set<Int> = []) {
    let widths = (0..<(rows.map(\.count).max() ?? 0)).map { column in
      rows.compactMap { $0.dropFirst(column).first?.displayColumns }.max() ?? 0
    }
    self.init(widths: widths, gap: gap, rightAligned: rightAligned)
  }

  /// One row, without spaces at its end. No cell is cut, and those after the last column have no width of their own.
  package func line(_ cells: [String]) -> String {
    cells.enumerated().map { column, cell in
      let width = widths.dropFirst(column).first ?? 0
      return rightAligned.contains(column)
        ? cell.rightAligned(inColumns: width) : Screen.pad(verbatim: cell, width)
    }.joined(separator: gap).trimmedAtEnd
  }
}
