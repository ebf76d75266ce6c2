/// What a message carries, by the names that its author gave: "term 2, isGranted true, entries [4, 5]".
///
/// It is asked for where a run is drawn, and never while one is judged.
enum CarriedValues {
  private static let mostCharacters = 90
  private static let mostCharactersOfText = 24

  static func words(of message: Any) -> String {
    var parts = ValueText(maxElements: 4, maxStringLength: mostCharactersOfText).parts(ofMessage: message)
    if parts.joined(separator: ", ").count >= mostCharacters {
      parts = ValueText(maxElements: 0, maxStringLength: mostCharactersOfText).parts(ofMessage: message)
    }
    var words = ""
    for part in parts {
      let longer = words.isEmpty ? part : words + ", " + part
      guard longer.count < mostCharacters else {
        // A nested value may hold all that the message says, so its start is kept.
        return part.hasSuffix(")") ? longer.prefix(mostCharacters) + "…" : words + ", …"
      }
      words = longer
    }
    return words
  }

  /// The counts that a value keeps by keys, in the order of these: "n1 3, n2 1". Any other value is told by its own words.
  static func counts(in value: Any) -> String {
    let parts = Mirror(reflecting: value).children.map(\.value)
    let counts = parts.lazy.compactMap { $0 as? [ProcessID: Int] }.first
    let words =
      counts.map { $0.sorted { $0.key < $1.key }.map { "\($0) \($1)" }.joined(separator: ", ") }
      ?? "\(value)"
    return words.count > mostCharacters ? words.prefix(mostCharacters) + "…" : words
  }
}
