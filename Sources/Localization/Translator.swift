import Synchronization

/// Translates finished English text by matching it against the messages that it was built from.
package final class Translator: Sendable {
  /// The language's code, such as "ko".
  package let language: String
  /// The translations by their English text.
  package let catalog: [String: String]

  /// Longer lines are a student's output, not messages, and matching takes more than linear time.
  private static let maxLineBytes = 1_500

  private let templates: [Template]
  private let cache: Mutex<[Substring: String]> = Mutex([:])

  /// Creates a translator from a catalog's entries.
  package init(language: String, catalog: [String: String]) {
    // An entry that is the same in both languages only marks a literal that needs no translation.
    let catalog = catalog.filter { $0.key != $0.value }
    self.language = language
    self.catalog = catalog
    templates = catalog.filter { $0.key.utf8.contains(UInt8(ascii: "{")) }.sorted { $0.key < $1.key }
      .map { Template(english: $0.key, translation: $0.value) }.filter {
        $0.literals.count > 1 && $0.weight > 0
      }
  }

  /// The text with every known message replaced, line by line. Anything else stays as it is.
  package func translate(_ text: String) -> String {
    text.split(separator: "\n", omittingEmptySubsequences: false).map { line in
      if let known = cache.withLock({ $0[line] }) { return known }
      let bytes = Array(line.utf8)
      guard bytes.count <= Self.maxLineBytes, bytes.contains(where: \.isLetter) else { return String(line) }
      let pairs = BytePairs([bytes])
      var search = LineSearch(
        bytes, catalog: catalog, templates: templates.filter { $0.mayMatch(in: bytes, with: pairs) })
      let translation = search.translation()
      cache.withLock { $0[line] = translation }
      return translation
    }.joined(separator: "\n")
  }
}
