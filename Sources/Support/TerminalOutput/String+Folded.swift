extension String {
  /// The text with its long lines broken between words. Colours take no room.
  ///
  /// An indented line is a command to copy or a row of a table, and stays whole. So does a word, which may be a path.
  package func folded(toColumns limit: Int) -> String {
    guard utf8.count > limit else { return self }
    return split(separator: "\n", omittingEmptySubsequences: false).map { line in
      guard line.first != " ", line.visibleColumns > limit else { return String(line) }
      // What follows the last colon is often a command, so it gets a line of its own if it fits one.
      if let colon = line.ranges(of: ": ").last, case let start = line[...colon.lowerBound],
        start.contains(" "),
        case let rest = line[colon.upperBound...].drop(while: { $0 == " " }), rest.visibleColumns <= limit
      {
        let folded = String(start).folded(toColumns: limit)
        let used = folded.split(separator: "\n").last?.visibleColumns ?? 0
        return folded + (used + rest.visibleColumns < limit ? " " : "\n") + rest
      }
      return line.split(separator: " ", omittingEmptySubsequences: false)
        .wrapped(toColumns: limit, then: limit, text: \.withoutColours)
        .map { $0.joined(separator: " ").trimmedAtEnd }.joined(separator: "\n")
    }.joined(separator: "\n")
  }

  /// The end of the text in so many columns, with a mark if its start is missing.
  package func end(inColumns limit: Int) -> String {
    String(String(reversed()).cut(toColumns: limit).reversed())
  }
}

extension StringProtocol where SubSequence == Substring {
  fileprivate var withoutColours: String { String(self[...].replacing(/\e\[\d+m/, with: "")) }
  fileprivate var visibleColumns: Int { withoutColours.displayColumns }
}

extension Screen {
  /// An indented sentence or list, broken between words if the terminal is too narrow for it.
  package static func wrapped(_ text: Text, on stream: Stream = .output) -> Text {
    guard let columns = columns(of: stream) else { return text }
    let lines = StoryLine.wrapped(text, columns: columns, indent: "      ", atMost: .max)
    return Text(verbatim: lines.map(\.text).joined(separator: "\n"))
  }
}
