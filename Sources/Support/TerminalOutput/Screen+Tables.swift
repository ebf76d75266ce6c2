extension Screen {
  /// Prints a warning on standard error. It may contain users' text.
  public static func warn(_ line: Text) { note("! " + harmless(line)) }

  /// Prints rows of users' text in aligned columns. The last cell of a row may be of any length.
  public static func say(table rows: [[String]]) {
    let rows = rows.map { $0.map { harmless($0).replacing("\n", with: " ") } }
    let layout = TableLayout(fitting: rows.map { $0.dropLast() })
    for row in rows { say(verbatim: layout.line(row)) }
  }
}
