import CourseFiles
import Localization

extension Language {
  /// Selects a language whose catalogs are installed with this program.
  package static func select(_ code: String) {
    if let folder = try? CourseFiles.folder() { select(code, courseFiles: folder) }
  }

  /// The translator of a language whose catalogs are installed with this program; nil for English.
  package static func translator(for code: String) -> Translator? {
    (try? CourseFiles.folder()).flatMap { translator(for: code, courseFiles: $0) }
  }
}
