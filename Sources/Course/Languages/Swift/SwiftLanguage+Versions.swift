import Foundation
import Localization

extension SwiftLanguage {
  /// The tokens that show a feature, with the minor release of Swift 6 that has it first.
  private static let newerTokens: [(tokens: [String], separator: String, minor: Int)] = [
    ([",", ")"], " ", 1), (["nonisolated", "struct"], " ", 1), (["nonisolated", "enum"], " ", 1),
    (["nonisolated", "extension"], " ", 1), (["InlineArray"], "", 2), (["MutableSpan"], "", 2),
    (["RawSpan"], "", 2),
    (["weak", "let"], " ", 3), ([":", ":"], "", 3), (["@specialized"], "", 3),
    (["@inline", "(", "always", ")"], "", 3),
  ]

  /// A compiler cannot check for an older release, so this looks for the features that students are likely to use.
  func versionNeeds(ofFiles paths: [String], in folder: URL) throws -> [VersionNeed] {
    try paths.flatMap { path -> [VersionNeed] in
      var text = SwiftText(try Data(contentsOf: folder.appendingPathComponent(path)))
      var recent: [String] = []
      var needs: [VersionNeed] = []
      while let token = text.next(), needs.count < 100 {
        recent = recent.suffix(4) + [token.text]
        for (tokens, separator, minor) in Self.newerTokens
        where tokens.last == token.text && recent.suffix(tokens.count).elementsEqual(tokens) {
          needs.append(
            VersionNeed(
              path: path, line: token.line, version: LanguageVersion(6, minor),
              feature: Text(verbatim: "`\(tokens.joined(separator: separator))`")))
        }
      }
      return needs
    }
  }
}
