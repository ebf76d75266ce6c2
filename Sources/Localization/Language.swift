import CourseFiles
import Foundation
import Synchronization

/// The language in which this process shows text.
///
/// Code, databases and JSON are always in English. Text is translated when it is laid out for a screen or a page, so that a
/// recorded failure can be shown in any language.
package enum Language {
  private static let selected: Mutex<Translator?> = Mutex(nil)

  /// The translator of the selected language; nil for English.
  package static var translator: Translator? { selected.withLock { $0 } }

  /// Selects a language by its code. One without catalogs is English.
  package static func select(_ code: String) {
    let catalog = ((try? CourseFiles.folder()).map { catalogFiles(of: code, in: $0) } ?? [])
      .compactMap { try? String(contentsOf: $0, encoding: .utf8) }
      .reduce(into: [String: String]()) { $0.merge(Catalog.entries(in: $1)) { first, _ in first } }
    selected.withLock { $0 = catalog.isEmpty ? nil : Translator(language: code, catalog: catalog) }
  }

  /// The runner's catalog, then each week's.
  private static func catalogFiles(of code: String, in folder: URL) -> [URL] {
    let weeks = (try? FileManager.default.contentsOfDirectory(atPath: folder.path).sorted()) ?? []
    return (["."] + weeks).map { folder.appendingPathComponent("\($0)/Messages/\(code).po") }
  }
}

extension String {
  /// The text in the selected language.
  package var localized: String { Language.translator?.translate(self) ?? self }
}
