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
package struct PageRenderer: Sendable {
  /// The table's file in a language's starter.
  static let namesFile: String = "names.tsv"

  /// The line with which an exercise's page says that it quotes the solution on purpose.
  package static let solutionMarker: String = #"<!-- quotes the solution -->"#

  /// Marks a section like a language's id, but is never left out.
  private static let everyLanguage: String = "lab"

  private let languageID: String
  fileprivate let names: CodeNames

  /// Renders for the suite's language. `folder` is the week's folder among the course's files.
  package init(_ suite: Suite, folder: URL) {
    let table = suite.codeFolder(in: folder).appendingPathComponent(Self.namesFile)
    languageID = suite.language.id
    names = CodeNames(table: (try? String(contentsOf: table, encoding: .utf8)) ?? "")
  }

  /// Renders a page that belongs to no week.
  package init(_ language: any ProgrammingLanguage) { (languageID, names) = (language.id, CodeNames()) }

  /// The page as a student reads it. A marker without its partner stays visible, so that no text is lost.
  package func render(_ page: String) -> String {
    let unmarked = page.pieces(around: Self.solutionMarker + "\n").joined()
    return names.applied(
      to: (ProgrammingLanguages.all.map(\.id) + [Self.everyLanguage]).reduce(unmarked, resolving))
  }

  private func resolving(_ page: String, sectionsOf id: String) -> String {
    let isVisible = id == ProgrammingLanguages.standard.id
    let (opening, closing) = isVisible ? ("<!-- \(id) -->", "<!-- /\(id) -->") : ("<!-- \(id):", "-->")
    let pieces = page.pieces(around: opening)
    return pieces.dropFirst().reduce(into: pieces[0]) { result, piece in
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
      if id == languageID || id == Self.everyLanguage { result += section }
      result += rest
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
    essays.map { $0 == ProgrammingLanguages.standard.id ? language.id : $0 }
  }
}
