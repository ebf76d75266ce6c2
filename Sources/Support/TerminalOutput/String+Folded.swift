extension String {
  /// The text with its long lines broken between words. Colours take no room.
  ///
  /// An indented line is a command to copy or a row of a table, and stays whole. So does a word, which may be a path.
  package func folded(toColumns limit: Int) -> String {
    guard utf8.count > limit else { return self }
    return split(separator: "\n", omittingEmptySubsequences: false).map { line in
      guard line.first != " " else { return String(line) }
      var folded = ""
      var used = 0
      for word in line.split(separator: " ", omittingEmptySubsequences: false) {
        let width = String(word.replacing(/\e\[\d+m/, with: "")).displayColumns
        if used > 0, width > 0, used + width > limit {
          folded = folded.trimmedAtEnd + "\n"
          used = 0
        }
        folded += word + " "
        used += width + 1
      }
      return String(folded.dropLast())
    }.joined(separator: "\n")
  }

  /// The end of the text in so many columns, with a mark if its start is missing.
  package func end(inColumns limit: Int) -> String {
    String(String(reversed()).cut(toColumns: limit).reversed())
  }
}
