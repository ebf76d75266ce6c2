import TerminalOutput

/// Lays out a program's report of an exception, a trap or a hang.
enum ReportLines {
  private static let maxLinesPerParagraph: Int = 8

  /// The report in at most `limit` lines. Of a long list of calls, whole calls are left out at its start.
  ///
  /// - Parameter afterCalls: Lines that belong to the last call.
  static func lines(of report: String, afterCalls: [StoryLine], columns: Int, atMost limit: Int)
    -> [StoryLine]
  {
    // A call is indented once, and its code twice.
    var parts: [(isCall: Bool, lines: [StoryLine])] = []
    for line in report.split(separator: "\n") {
      let wrapped = StoryLine.wrapped(
        Text(verbatim: String(line)), columns: columns, indent: "    ", atMost: maxLinesPerParagraph)
      if line.hasPrefix("    "), !parts.isEmpty {
        parts[parts.count - 1].lines += wrapped
      } else {
        parts.append((line.hasPrefix("  "), wrapped))
      }
    }
    if !parts.isEmpty { parts[parts.lastIndex(where: \.isCall) ?? parts.count - 1].lines += afterCalls }
    var excess = parts.reduce(-limit) { $0 + $1.lines.count }
    let calls = parts.indices.filter { parts[$0].isCall }.dropLast()
    for index in calls where excess > 0 {
      let gap = index == calls.first ? [StoryLine("  …")] : []
      excess -= parts[index].lines.count - gap.count
      parts[index].lines = gap
    }
    let lines = parts.flatMap(\.lines)
    return lines.count > limit ? lines.prefix(max(1, limit - 1)) + [StoryLine("  …")] : lines
  }
}
