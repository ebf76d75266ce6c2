import CourseFolder
import Curriculum
import Foundation
import HTMLPages
import Languages
import Platform
import TerminalOutput
import WeekDiagrams

/// The handouts, their diagrams and the students' manual as a static site. It is made of course files, which have no solutions.
package struct CourseSite {
  /// Its name also marks a folder as a site that `lab` may replace.
  private static let styleSheet: String = "lab-site.css"
  private static let frontPage: String = "index.html"

  private let folder: URL

  /// Creates a writer. Throws unless the folder is new, empty, or has an earlier site.
  package init(at path: String) throws(UsageError) {
    try OutputFolder.check(
      path, option: "--site", earlierFiles: [Self.styleSheet])
    try MarkdownHTML.requireRenderer()
    folder = URL(fileURLWithPath: path)
  }

  /// Where a language's diagrams are in the site. The programming languages share them.
  static func diagramFolder(of language: CourseLanguage) -> String { "\(language.rawValue)/diagrams/" }

  /// Where an exercise's images are in the site.
  static func imageFolder(of suite: Suite) -> String { "\(Manual.imageFolder)/\(suite.week)" }

  /// Writes an edition per language and programming language, and returns the number of pages without the diagrams.
  ///
  /// The front page is that of the first edition. An earlier site is replaced, and other files in its folder are kept.
  ///
  /// - Parameter suites: The units, each once for every programming language in which the site has it.
  package func write(title: String, suites: [Suite], languages: [CourseLanguage]) throws -> Int {
    let byProgrammingLanguage = ProgrammingLanguages.all.map { code in
      suites.filter { $0.language.id == code.id }
    }
    .filter { !$0.isEmpty }
    precondition(!byProgrammingLanguage.isEmpty, "a site has a unit")
    // The editions share diagrams and images.
    let units = Dictionary(byProgrammingLanguage.joined().map { ($0.week, $0) }) { first, _ in first }.values
    defer { Language.select(CourseLanguage.english.rawValue) }
    let files = FileManager.default
    let staged = folder.appendingPathComponent(".lab-site")
    try NotWritable.writing(folder) { try files.makeEmptyFolder(at: staged) }
    defer { try? files.removeItem(at: staged) }
    func save(_ contents: Data, as path: String) throws {
      let file = staged.appendingPathComponent(path)
      try files.createDirectory(at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
      try contents.write(to: file)
    }

    let editions = try languages.flatMap { language in
      Language.select(language.rawValue)
      return try byProgrammingLanguage.map { try SiteEdition(title: title, suites: $0, language: language) }
    }
    var count = 0
    for language in languages {
      Language.select(language.rawValue)
      for edition in editions where edition.language == language {
        let pages = ([edition.front] + edition.sections.joined()).map { ($0, edition.folder + $0.path) }
        count += pages.count
        for (page, path) in pages
          + (edition.folder == editions[0].folder ? [(edition.front, Self.frontPage)] : [])
        {
          let root = String(repeating: "../", count: path.count { $0 == "/" })
          let html = try SitePage(
            page: page, edition: edition, editions: editions, siteTitle: title, root: root
          )
          .html()
          try save(Data(html.utf8), as: path)
        }
      }
      for suite in units {
        for (name, html) in try MistakePicture.pages(of: suite) {
          try save(Data(html.utf8), as: Self.diagramFolder(of: language) + name)
        }
      }
    }
    try save(Data(PageTemplate.text(of: Self.styleSheet).utf8), as: Self.styleSheet)
    try files.copySources(at: Manual.images(), to: staged.appendingPathComponent(Manual.imageFolder))
    for suite in units {
      guard let exercise = suite.exercise else { continue }
      for path in try exercise.imagePaths() {
        try save(
          Data(contentsOf: exercise.url.appendingPathComponent(path)),
          as: Self.imageFolder(of: suite) + "/" + path)
      }
    }

    let names = try files.contentsOfDirectory(atPath: staged.path)
    for name in names + CourseLanguage.allCases.map(\.rawValue) {
      try? files.removeItem(at: folder.appendingPathComponent(name))
    }
    for name in names {
      try files.moveItem(at: staged.appendingPathComponent(name), to: folder.appendingPathComponent(name))
    }
    return count
  }
}
