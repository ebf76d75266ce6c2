/// Looks up templates in a language's catalog.
package struct Translator: Sendable {
  /// The language's code, such as "ko".
  package let language: String
  /// The translations by their English template.
  package let catalog: [String: String]

  /// Creates a translator from a catalog's entries.
  package init(language: String, catalog: [String: String]) {
    self.language = language
    self.catalog = catalog
  }

  /// Nil if the catalog lacks the template. Spaces and line breaks around a template are layout, and not part of its key.
  func translation(of template: String) -> String? {
    guard let first = template.firstIndex(where: { !$0.isWhitespace }),
      let last = template.lastIndex(where: { !$0.isWhitespace }),
      let translation = catalog[String(template[first...last])]
    else { return nil }
    return String(template[..<first]) + translation + template[last...].dropFirst()
  }
}
