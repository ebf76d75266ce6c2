import CourseFiles
import Foundation
import Languages

/// The manual that ships with `lab`. Its pages are in a folder per kind of reader, but a page's name alone identifies it.
package enum Manual {
  /// The name under which `lab read` shows the table of pages, which is `README.md`.
  package static let index = "manual"

  /// The pages that are in no folder, by their names.
  private static let topPages: [String: String] = [index: "README", "changelog": "CHANGELOG"]

  /// The page that `lab read api` shows in a unit without an API page of its own.
  package static let nodeAPI: String = "node-api"

  /// The folder of the pages about changing `lab`, among the course files. Students do not get it.
  package static let contributorFolder: String = "Manual/Contributor"

  /// The folder of the screenshots.
  package static let imageFolder: String = "Images"

  /// The pages for students, the guide first.
  package static let studentPages: [String] = [
    "student-guide", "install", nodeAPI, "json-protocol", "explore", "project-tutorial", "projects",
    "final-projects",
    "upgrading", "changelog",
    "cluster-api", "history-format", "test-json", "status-json", "trace-json",
  ]

  /// The pages that have sections per programming language. Others may quote the markers.
  private static let pagesWithCode: [String] = ["projects", "project-tutorial", nodeAPI]

  private static func folder() throws -> URL { try CourseFiles.folder().appendingPathComponent("Manual") }

  /// Where the screenshots are.
  package static func images() throws -> URL { try folder().appendingPathComponent(imageFolder) }

  /// The other English pages, each with its folder.
  private static let contents: [(page: String, folder: String)] = ((try? SourceFiles.all(in: folder())) ?? [])
    .compactMap { $0.wholeMatch(of: /(\w+)\/([a-z-]+)\.md/) }.map { (String($0.2), String($0.1)) }

  /// The names of the pages.
  package static var pages: [String] { contents.map(\.page).sorted() + topPages.keys.sorted() }

  /// A page's path in the manual, without its language and extension: "Student/install".
  package static func path(of page: String) -> String? {
    topPages[page] ?? contents.first { $0.page == page }.map { "\($0.folder)/\(page)" }
  }

  /// A page as Markdown; nil if there is no such page. A page that has no translation is in English.
  ///
  /// Its links name a page without its folder, and a screenshot by its path in the manual.
  package static func markdown(
    of page: String, in language: CourseLanguage, for programmingLanguage: any ProgrammingLanguage
  ) -> String? {
    guard let path = path(of: page), let folder = try? folder() else { return nil }
    let files = [language, .english].map { folder.appendingPathComponent($0.fileName(path)) }
    let text = files.lazy.compactMap { try? String(contentsOf: $0, encoding: .utf8) }.first?
      .replacing("](../", with: "](")
      .replacing("](CHANGELOG.md", with: "](changelog.md")
      .replacing(/\]\(\w+\/([a-z.-]+\.md)/) { "](\($0.1)" }
    return pagesWithCode.contains(page) ? text.map(PageRenderer(programmingLanguage).render) : text
  }

  /// A page for a terminal: a link to another page is the command that shows it, and a screenshot is its file's path.
  package static func text(
    of page: String, in language: CourseLanguage, for programmingLanguage: any ProgrammingLanguage
  ) -> String? {
    guard let folder = try? folder() else { return nil }
    return markdown(of: page, in: language, for: programmingLanguage)?
      .replacing(/\[([^\]]+)\]\(([a-z-]+)(?:\.ko)?\.md(?:#[^)]*)?\)/) { "\($0.1) (`lab read \($0.2)`)" }
      .replacing(/\[([^\]]+)\]\(#[^)]*\)/) { $0.1 }
      .replacing(/!\[([^\]]+)\]\(([^)]+)\)/) { "\($0.1): `\(folder.path)/\($0.2)`" }
  }
}
