import Diagnosis
import TerminalOutput

/// Changes of fields or of the disk, one per row, each with the line that made it.
struct ChangeRows {
  let columns: Int
  /// How many changes are listed.
  let limit: Int

  private static let maxLinesPerChange: Int = 5

  func lines(of changes: [ValueChange], title: Text = "", source: (FieldPath) -> String?) -> [StoryLine] {
    // Where some are left out, every collection gets a row before one of them gets a second.
    let turns = changes.grouped(by: \.path.container).flatMap { $0.enumerated() }
    let listed = changes.count > limit ? turns.sorted { $0.offset < $1.offset }.map(\.element) : changes
    let rows = listed.prefix(limit).flatMap { change in
      let text = FieldSummary.text(of: [change], columns: (Self.maxLinesPerChange - 1) * (columns - 12))
      return StoryLine.wrapped(
        "    " + title + Text(verbatim: text), columns: columns, indent: "      ",
        atMost: Self.maxLinesPerChange
      ).placed(at: source(change.path), columns: columns)
    }
    return rows + (changes.count > limit ? [StoryLine("    … and \(changes.count - limit) more")] : [])
  }
}

extension [StoryLine] {
  /// These lines with a source line, without its folder, at the right of the last one or below it.
  func placed(at source: String?, columns: Int) -> [StoryLine] {
    guard let place = source?.split(separator: "/").last.map({ String($0).end(inColumns: columns / 2) })
    else {
      return self
    }
    let start = columns - place.displayColumns
    var lines = self
    if lines.last.map({ $0.text.displayColumns + 2 > start }) ?? true { lines.append(StoryLine()) }
    lines[lines.count - 1].text = Screen.pad(verbatim: lines[lines.count - 1].text, start) + place
    return lines
  }
}
