/// Two texts beside each other, for what two runs did at the same time.
package struct SideBySide {
  /// Narrower screens show one below the other.
  static let leastColumns = 76

  let columns: Int
  private var half: Int { (columns - 5) / 2 }

  /// Nil for a screen that is too narrow.
  package init?(columns: Int) {
    guard columns >= Self.leastColumns else { return nil }
    self.columns = columns
  }

  package func row(_ left: Text, _ right: Text, _ colour: Screen.Colour? = nil) -> StoryLine {
    let start = "  " + Screen.pad(verbatim: left.shortened(toColumns: half), half)
    return StoryLine(Text(verbatim: (start + " │ " + right.shortened(toColumns: half)).trimmedAtEnd), colour)
  }

  /// Texts of more than one line go on below, indented.
  ///
  /// - Parameter limit: how many lines a text may take.
  package func rows(_ left: Text, _ right: Text, atMost limit: Int, _ colour: Screen.Colour? = nil)
    -> [StoryLine]
  {
    let sides = [left, right].map {
      StoryLine.wrapped($0, columns: half, indent: "    ", atMost: limit).map { Text(verbatim: $0.text) }
    }
    return (0..<max(sides[0].count, sides[1].count)).map { line in
      row(line < sides[0].count ? sides[0][line] : "", line < sides[1].count ? sides[1][line] : "", colour)
    }
  }
}
