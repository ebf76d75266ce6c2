import Platform

extension String {
  /// The columns that the text takes on a terminal: Korean and other wide characters take two.
  package var displayColumns: Int { reduce(0) { $0 + Terminal.columns(of: $1) } }

  /// The text at the right edge of so many columns.
  package func rightAligned(inColumns width: Int) -> String {
    String(repeating: " ", count: max(0, width - displayColumns)) + self
  }

  /// The text cut to so many columns, with a mark if something is missing.
  package func cut(toColumns limit: Int) -> String {
    guard displayColumns > limit else { return self }
    var kept = ""
    var used = 0
    for character in self {
      used += Terminal.columns(of: character)
      if used > limit - 1 { break }
      kept.append(character)
    }
    return kept + "…"
  }
}

extension Text {
  /// The message in the user's language, cut to so many columns.
  package func shortened(toColumns limit: Int) -> String { localized.cut(toColumns: limit) }
}
