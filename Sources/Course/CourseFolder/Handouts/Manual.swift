import CourseFiles
import Foundation

/// The manual that ships with `lab`, one topic per page.
package enum Manual {
  /// The name under which `lab read` shows the table of pages, which is `README.md`.
  package static let index = "manual"

  /// The pages that have sections per programming language. Others may quote the markers.
  package static let pagesWithCode: [String] = ["projects", "project-tutorial"]

  private static var folder: URL? { try? CourseFiles.folder().appendingPathComponent("Manual") }

  /// The names of the pages.
  package static var pages: [String] {
    let files = folder.flatMap { try? FileManager.default.contentsOfDirectory(atPath: $0.path) } ?? []
    return files.compactMap { $0.wholeMatch(of: /([a-z-]+)\.md/).map { String($0.output.1) } }.sorted() + [
      index
    ]
  }

  /// A page as Markdown, in which each link to another page is the command that shows it. Nil if there is no such page.
  ///
  /// A page that has no translation is in English.
  package static func text(of page: String, in language: CourseLanguage) -> String? {
    guard pages.contains(page), let folder else { return nil }
    let files = [language, .english].map {
      folder.appendingPathComponent($0.fileName(page == index ? "README" : page))
    }
    return files.lazy.compactMap { try? String(contentsOf: $0, encoding: .utf8) }.first?
      .replacing(/\[([^\]]+)\]\(([a-z-]+)(?:\.ko)?\.md\)/) { "\($0.output.1) (`lab read \($0.output.2)`)" }
  }
}
