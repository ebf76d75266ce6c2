import TerminalOutput

extension Array {
  /// The lines of at most `limit` elements. If there are more, one line stands for those in the middle.
  func folded(toCount limit: Int, _ lines: (Element) -> [StoryLine], gap: (ArraySlice<Element>) -> StoryLine)
    -> [StoryLine]
  {
    guard count > limit else { return flatMap(lines) }
    // The last ones are nearest to the failure.
    let middle = (limit / 3)..<(count - limit + limit / 3)
    return self[..<middle.lowerBound].flatMap(lines) + [gap(self[middle])]
      + self[middle.upperBound...].flatMap(lines)
  }
}
