/// A line that a person reads on a terminal.
public struct StoryLine: Sendable, Hashable {
  public var text: String
  public var colour: Screen.Colour?

  /// Creates a line in the user's language.
  public init(_ text: Text = "", _ colour: Screen.Colour? = nil) {
    self.init(verbatim: text.localized, colour)
  }

  private init(verbatim text: String, _ colour: Screen.Colour?) {
    self.text = text
    self.colour = colour
  }

  /// A line of the student's own text, which is not translated.
  package static func verbatim(_ text: String, columns: Int, _ colour: Screen.Colour? = nil) -> StoryLine {
    StoryLine(verbatim: text.replacing("\t", with: " ").cut(toColumns: columns), colour)
  }

  /// Breaks a text between words, into at most so many lines; what does not fit ends with "…".
  ///
  /// - Parameter indent: what the second line and those after it begin with. The first keeps the spaces it begins with.
  package static func wrapped(
    _ text: Text, columns: Int, indent: String = "", atMost limit: Int, _ colour: Screen.Colour? = nil
  ) -> [StoryLine] {
    let text = text.localized
    if text.displayColumns <= columns, !text.contains("\n") {
      return text.isEmpty ? [] : [StoryLine(verbatim: text, colour)]
    }
    let margin = String(text.prefix { $0 == " " })
    let words = text.split(omittingEmptySubsequences: false) { $0 == " " || $0 == "\n" }.drop(
      while: \.isEmpty)
    var lines = words.wrapped(toColumns: columns - margin.count, then: columns - indent.displayColumns) {
      String($0)
    }
    .enumerated().map { ($0 == 0 ? margin : indent) + $1.joined(separator: " ").trimmedAtEnd }
    if lines.count > limit {
      lines = Array(lines.prefix(limit))
      lines[limit - 1] = (lines[limit - 1] + " …").cut(toColumns: columns)
    }
    return lines.map { StoryLine(verbatim: $0.cut(toColumns: columns), colour) }
  }

  /// Two texts in one line, the second at its end; only the first where the line is too short for both.
  ///
  /// - Parameters:
  ///   - brief: Takes the first text's place where that is too long.
  ///   - mark: Stands behind the first text, however short that becomes.
  public static func row(
    _ left: Text, _ right: String?, columns: Int, _ colour: Screen.Colour? = nil, brief: Text? = nil,
    mark: String = ""
  ) -> StoryLine {
    let left = left.localized
    func text(in room: Int) -> String {
      let room = room - mark.displayColumns
      return (left.displayColumns <= room ? left : brief?.localized ?? left).cut(toColumns: room) + mark
    }
    let room = columns - (right ?? "").displayColumns - 2
    guard let right, !right.isEmpty, room >= min(36, (left + mark).displayColumns) else {
      return StoryLine(verbatim: text(in: columns), colour)
    }
    let shown = text(in: room)
    return StoryLine(
      verbatim: shown + String(repeating: " ", count: max(0, room - shown.displayColumns) + 2) + right, colour
    )
  }
}
