extension Collection {
  /// Breaks words into lines, with a space between neighbours. A word is never split, nor a number from its unit.
  ///
  /// - Parameters:
  ///   - columns: The width of the first line.
  ///   - laterColumns: The width of the other lines.
  ///   - text: What a terminal shows of a word. An empty word stands for a second space.
  func wrapped(toColumns columns: Int, then laterColumns: Int, text: (Element) -> String) -> [[Element]] {
    var groups: [(words: [Element], columns: Int)] = []
    var previous = ""
    for word in self {
      let shown = text(word)
      if shown.isUnit(after: previous) {
        groups[groups.count - 1].words.append(word)
        groups[groups.count - 1].columns += 1 + shown.displayColumns
      } else {
        groups.append(([word], shown.displayColumns))
      }
      previous = shown
    }
    var lines: [[Element]] = []
    var room = 0
    for group in groups {
      let overflows = group.columns > 0 && group.columns > room
      if lines.isEmpty || overflows {
        room = lines.isEmpty ? columns : laterColumns
        lines.append([])
      }
      lines[lines.count - 1] += group.words
      room -= group.columns + 1
    }
    return lines
  }
}

extension String {
  private static let units: Set<String> = ["ms", "s", "min", "h", "%", "B", "KiB", "MiB", "GiB"]

  /// Whether this word is the unit of a number that ends the word before it.
  fileprivate func isUnit(after previous: String) -> Bool {
    previous.last?.isNumber == true && Self.units.contains(String(prefix { !".,;:)".contains($0) }))
  }
}
