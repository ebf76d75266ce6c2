extension Screen {
  /// Prints a warning on standard error. It may contain users' text.
  public static func warn(_ line: Text) { note("! " + harmless(line)) }

  /// Prints rows of users' text in aligned columns. The last cell of a row may be of any length.
  public static func say(table rows: [[String]]) {
    let rows = rows.map { $0.map { harmless($0).replacing("\n", with: " ") } }
    var widths: [Int: Int] = [:]
    for row in rows {
      for (column, cell) in row.dropLast().enumerated() {
        widths[column] = max(widths[column] ?? 0, cell.displayColumns)
      }
    }
    for row in rows {
      let padded = row.dropLast().enumerated().map { pad(verbatim: $1, widths[$0] ?? 0) }
      say(verbatim: (padded + row.suffix(1)).joined(separator: "  "))
    }
  }
}
