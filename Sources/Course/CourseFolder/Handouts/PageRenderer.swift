import Curriculum
import Foundation
import Languages
import Localization
import Platform

/// Turns a page that all programming languages share into the page for one of them.
///
/// Text between `<!-- swift -->` and `<!-- /swift -->` is only for Swift. Another language's text is inside one comment,
/// as in `<!-- python: None -->`, so that a Markdown viewer shows the file as Swift's page.
/// Text in `<!-- lab: … -->` is for every language, but not for a viewer: a link to a diagram, which `lab` has to draw first.
/// Code spans are then replaced from the language's `names.tsv`.
///
/// A language with a base, such as Go, has the base's sections too, except where one of its own follows directly. Its
/// `names.tsv` lists the base's spans that its `spelling` gets wrong. Its own sections are left as they are.
package struct PageRenderer: Sendable {
  /// The table's file in a language's starter.
  static let namesFile: String = "names.tsv"

  /// The line with which an exercise's page says that it quotes the solution on purpose.
  package static let solutionMarker: String = #"<!-- quotes the solution -->"#

  /// Marks a section like a language's id, but is never left out.
  private static let everyLanguage: String = "lab"

  private let language: any ProgrammingLanguage
  fileprivate let names: CodeNames

  /// Renders for the suite's language. `folder` is the week's folder among the course's files.
  package init(_ suite: Suite, folder: URL) {
    func table(of language: any ProgrammingLanguage) -> CodeNames {
      let file = suite.written(in: language).codeFolder(in: folder).appendingPathComponent(Self.namesFile)
      return CodeNames(table: (try? String(contentsOf: file, encoding: .utf8)) ?? "")
    }
    language = suite.language
    var names = table(of: language.base ?? language)
    if language.base != nil {
      names.respelling = { [language, exceptions = table(of: language).replacements] span in
        // A fenced block is no span.
        exceptions[span] ?? (span.hasSuffix("\n") ? span : language.spelling(ofBaseSpan: span))
      }
    }
    self.names = names
  }

  /// Renders a page that belongs to no week.
  package init(_ language: any ProgrammingLanguage) {
    self.language = language
    names = CodeNames()
  }

  /// The page as a student reads it. A marker without its partner stays visible, so that no text is lost.
  package func render(_ page: String) -> String {
    let unmarked = page.pieces(around: Self.solutionMarker + "\n").joined()
    let ids = ProgrammingLanguages.all.map(\.id) + [ProgrammingLanguages.other.id, Self.everyLanguage]
    guard let base = language.base?.id else {
      return names.applied(to: ids.reduce(unmarked) { resolving($0, sectionsOf: $1) })
    }
    // The base is last, so that no third language's section is left between it and this language's.
    let others = ids.filter { ![language.id, base].contains($0) } + [base]
    let shared = others.reduce(unmarked) { resolving($0, sectionsOf: $1) }
    return resolving(shared, sectionsOf: language.id, outside: names.applied)
  }

  private func resolving(_ page: String, sectionsOf id: String, outside convert: (String) -> String = \.self)
    -> String
  {
    let isVisible = id == ProgrammingLanguages.standard.id
    let (opening, closing) = isVisible ? ("<!-- \(id) -->", "<!-- /\(id) -->") : ("<!-- \(id):", "-->")
    let pieces = page.pieces(around: opening)
    return pieces.dropFirst().reduce(into: convert(pieces[0])) { result, piece in
      guard let end = piece.range(of: closing) else {
        result += opening + piece
        return
      }
      var (section, rest) = (piece[..<end.lowerBound], piece[end.upperBound...])
      // The markers of a block have lines of their own, which go with them.
      if section.hasPrefix("\n"), section.hasSuffix("\n") {
        (section, rest) = (section.dropFirst(), rest.trimmingPrefix("\n"))
      } else if !isVisible {
        section = section.dropFirst().dropLast()
      }
      let isBorrowed = id == language.base?.id && !rest.hasPrefix("<!-- \(language.id):")
      if id == language.id || id == Self.everyLanguage || isBorrowed { result += section }
      result += convert(String(rest))
    }
  }
}

extension Suite {
  /// The replacements for the code spans in this week's messages, in its programming language.
  package var codeNames: CodeNames {
    (try? PageRenderer(self, folder: starterFolder()).names) ?? CodeNames()
  }

  /// Its `essays`, with the introduction to Swift replaced by this language's.
  public var essaysInLanguage: [String] {
    // They describe the languages' libraries. The manual has the protocol.
    guard language.id != ProgrammingLanguages.other.id else { return [] }
    return essays.map { $0 == ProgrammingLanguages.standard.id ? language.id : $0 }
  }
}
