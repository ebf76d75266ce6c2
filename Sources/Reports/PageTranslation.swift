import Foundation
import Localization

/// Translates the text of a finished HTML page: what is between its tags, and its labels for screen readers.
package struct PageTranslation {
  private let translator: Translator

  private static let entities: [(String, String)] = [
    ("&lt;", "<"), ("&gt;", ">"), ("&quot;", "\""), ("&#39;", "'"), ("&amp;", "&"),
  ]
  /// Elements whose content is not prose.
  private static let verbatimTags: [String] = ["script", "style", "code", "kbd"]

  /// Creates a translation with a language's translator.
  package init(translator: Translator) { self.translator = translator }

  /// The page in the translator's language. Users' text stays escaped.
  package func page(_ html: String) -> String {
    var verbatim: String?
    return html.components(separatedBy: "<").enumerated().map { index, piece in
      if let open = verbatim, !piece.hasPrefix("/" + open) { return piece }
      guard index > 0, let end = piece.firstIndex(of: ">") else { return piece }
      verbatim = Self.verbatimTags.first { piece.hasPrefix($0) }
      return verbatim != nil ? piece : tag(String(piece[...end])) + text(String(piece[end...].dropFirst()))
    }.joined(separator: "<")
  }

  private func tag(_ tag: String) -> String {
    if tag.hasPrefix("html ") { return tag.replacing("lang=\"en\"", with: "lang=\"\(translator.language)\"") }
    let parts = tag.components(separatedBy: "\"")
    return parts.indices.map { index in
      let isLabel =
        index % 2 == 1
        && ["aria-label=", "title=", "placeholder="].contains(where: parts[index - 1].hasSuffix)
      return isLabel ? text(parts[index]) : parts[index]
    }.joined(separator: "\"")
  }

  private func text(_ markup: String) -> String {
    guard markup.contains(where: \.isLetter) else { return markup }
    let plain = Self.entities.reduce(markup) { $0.replacingOccurrences(of: $1.0, with: $1.1) }
    let translated = translator.translate(plain)
    return translated == plain ? markup : PageText.markup(translated)
  }
}
