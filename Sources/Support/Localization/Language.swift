import Foundation
import Synchronization

/// The language in which this process shows text. JSON for scripts is always in English.
package enum Language {
  private static let selected: Mutex<Translator?> = Mutex(nil)
  @TaskLocal private static var scoped: Translator?
  private static let selectedNames: Mutex<CodeNames> = Mutex(CodeNames())
  @TaskLocal private static var scopedNames: CodeNames?

  private static let addedFolders: Mutex<[URL]> = Mutex([])

  /// The translator of the selected language; nil for English.
  package static var translator: Translator? { scoped ?? selected.withLock { $0 } }

  /// Selects a language by its code. One without catalogs in the course files is English.
  package static func select(_ code: String, courseFiles folder: URL) {
    let translator = translator(for: code, courseFiles: folder)
    selected.withLock { $0 = translator }
  }

  /// Also uses the catalogs in a folder's `Messages` from now on.
  package static func addCatalogs(in folder: URL) {
    addedFolders.withLock { $0.append(folder) }
    selected.withLock { translator in
      translator = translator.map {
        Translator(language: $0.language, catalog: catalog(for: $0.language, in: [folder], after: $0.catalog))
      }
    }
  }

  /// Uses a translator on the current task, for the duration of `body`. With nil, the selected language stays.
  package static func using<Result>(_ translator: Translator?, _ body: () throws -> Result) rethrows -> Result
  {
    try $scoped.withValue(translator, operation: body)
  }

  /// What the code spans in templates are replaced with.
  package static var codeNames: CodeNames { scopedNames ?? selectedNames.withLock { $0 } }

  /// Selects the names of the student's programming language.
  package static func select(names: CodeNames) { selectedNames.withLock { $0 = names } }

  /// Uses a programming language's names on the current task, for the duration of `body`.
  package static func using<Result>(names: CodeNames, _ body: () throws -> Result) rethrows -> Result {
    try $scopedNames.withValue(names, operation: body)
  }

  /// A translator with the runner's catalog and each week's; nil if the language has none.
  package static func translator(for code: String, courseFiles folder: URL) -> Translator? {
    let weeks = (try? FileManager.default.contentsOfDirectory(atPath: folder.path).sorted()) ?? []
    let catalog = catalog(
      for: code, in: (["."] + weeks).map { folder.appendingPathComponent($0) } + addedFolders.withLock { $0 })
    return catalog.isEmpty ? nil : Translator(language: code, catalog: catalog)
  }

  private static func catalog(for code: String, in folders: [URL], after earlier: [String: String] = [:])
    -> [String: String]
  {
    folders.compactMap {
      try? String(contentsOf: $0.appendingPathComponent("Messages/\(code).po"), encoding: .utf8)
    }
    .reduce(into: earlier) { $0.merge(Catalog.entries(in: $1)) { first, _ in first } }
  }
}
