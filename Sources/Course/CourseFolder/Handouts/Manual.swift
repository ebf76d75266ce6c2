import CourseFiles
import Foundation
import Languages

/// The manual that ships with `lab`, one topic per page.
package enum Manual {
  /// The name under which `lab read` shows the table of pages, which is `README.md`.
  package static let index = "manual"

  /// The folder of the screenshots, beside the pages.
  package static let imageFolder: String = "Images"

  /// The pages for students, the guide first.
  package static let studentPages: [String] = [
    "student-guide", "install", "explore", "project-tutorial", "projects", "final-projects", "cluster-api",
    "history-format", "test-json", "status-json", "trace-json",
  ]

  /// The pages that have sections per programming language. Others may quote the markers.
  private static let pagesWithCode: [String] = ["projects", "project-tutorial"]

  private static func folder() throws -> URL { try CourseFiles.folder().appendingPathComponent("Manual") }

  /// Where the screenshots are.
  package static func images() throws -> URL { try folder().appendingPathComponent(imageFolder) }

  /// The names of the pages.
  package static var pages: [String] {
    let files = (try? FileManager.default.contentsOfDirectory(atPath: folder().path)) ?? []
    return files.compactMap { $0.wholeMatch(of: /([a-z-]+)\.md/).map { String($0.output.1) } }.sorted() + [
      index
    ]
  }

  /// A page as Markdown; nil if there is no such page. A page that has no translation is in English.
  package static func markdown(
    of page: String, in language: CourseLanguage, for programmingLanguage: any ProgrammingLanguage
  ) -> String? {
    guard pages.contains(page), let folder = try? folder() else { return nil }
    let files = [language, .english].map {
      folder.appendingPathComponent($0.fileName(page == index ? "README" : page))
    }
    let text = files.lazy.compactMap { try? String(contentsOf: $0, encoding: .utf8) }.first
    return pagesWithCode.contains(page) ? text.map(PageRenderer(programmingLanguage).render) : text
  }

  /// A page for a terminal: a link to another page is the command that shows it, and a screenshot is its file's path.
  package static func text(
    of page: String, in language: CourseLanguage, for programmingLanguage: any ProgrammingLanguage
  ) -> String? {
    guard let folder = try? folder() else { return nil }
    return markdown(of: page, in: language, for: programmingLanguage)?
      .replacing(/\[([^\]]+)\]\(([a-z-]+)(?:\.ko)?\.md(?:#[^)]*)?\)/) { "\($0.1) (`lab read \($0.2)`)" }
      .replacing(/!\[([^\]]+)\]\(([^)]+)\)/) { "\($0.1): `\(folder.path)/\($0.2)`" }
  }
}
