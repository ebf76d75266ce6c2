extension StringProtocol {
  /// Whether this word is the unit of a number that ends the text before it, so that no line may break between them.
  func isUnit(after previous: some StringProtocol) -> Bool {
    let units: Set<String> = ["ms", "s", "min", "h", "%", "B", "KiB", "MiB", "GiB"]
    return previous.last?.isNumber == true && units.contains(String(prefix { !".,;:)".contains($0) }))
  }

  /// The parts between spaces and line ends, where a number and its unit are one part. Adjacent spaces give an empty one.
  var unbreakableWords: [String] {
    var words: [String] = []
    for word in split(omittingEmptySubsequences: false, whereSeparator: { $0 == " " || $0 == "\n" }) {
      if let last = words.last, word.isUnit(after: last) {
        words[words.count - 1] += " " + word
      } else {
        words.append(String(word))
      }
    }
    return words
  }
}
