import CourseFolder
import Curriculum
import Languages
import Localization

/// The site's pages in one language and one programming language, as Markdown.
struct SiteEdition {
  /// A handout, a page of the manual, or the front page.
  struct Page {
    /// The word that shows it after `lab read`.
    let name: String
    /// Its file in the edition's folder: "week1/1A.html".
    let path: String
    let markdown: String

    var title: String {
      String(markdown.prefix { $0 != "\n" }.drop { $0 == "#" }.dropFirst()).replacing("`", with: "")
    }
  }

  let language: CourseLanguage
  let programmingLanguage: any ProgrammingLanguage
  let front: Page
  /// The manual's pages, and then each week's. The first page of each section introduces it.
  let sections: [[Page]]

  /// Its folder in the site: "en/swift/".
  var folder: String { "\(language.rawValue)/\(programmingLanguage.id)/" }

  /// Reads the pages of at least one suite, all in one programming language. The selected translator must be that of `language`.
  init(title: String, suites: [Suite], language: CourseLanguage) throws {
    let programmingLanguage = suites[0].language
    self.language = language
    self.programmingLanguage = programmingLanguage
    let manual = Manual.studentPages.compactMap { name in
      Manual.markdown(of: name, in: language, for: programmingLanguage).map {
        Page(name: name, path: "manual/\(name).html", markdown: $0)
      }
    }
    sections =
      try [manual] + suites.map { try Self.pages(of: $0, in: language) }
    let flags =
      (programmingLanguage.id == ProgrammingLanguages.standard.id ? "" : " --\(programmingLanguage.id)")
      + (language == .english ? "" : " --language \(language.rawValue)")
    front = Page(name: "", path: "index.html", markdown: Self.frontPage(title, suites, startFlags: flags))
  }

  private static func pages(of suite: Suite, in language: CourseLanguage) throws -> [Page] {
    var handout = try Handout(suite, language)
    handout.imageFolder = CourseSite.imageFolder(of: suite)
    func page(_ name: String, _ markdown: String) -> Page {
      Page(name: name, path: "\(suite.week)/\(name).html", markdown: markdown)
    }
    // An introduction's stages are sections of its one page.
    let stages = suite.kind == .introduction ? [] : suite.stages
    let stagePages = try stages.flatMap { stage in
      let reference = Handout.referenceName(of: stage)
      return try [page(stage.id, handout.part(stage)), page(reference, handout.essay(reference))]
    }
    return try [Page(name: suite.week, path: "\(suite.week)/index.html", markdown: handout.week())]
      + stagePages
      + suite.essaysInLanguage.map { try page($0, handout.essay($0)) }
  }

  private static func frontPage(_ title: String, _ suites: [Suite], startFlags: String) -> String {
    let first = suites[0].week
    let guide: Text = "The [student guide](student-guide.md) explains the commands."
    let steps: [Text] = [
      "[Install lab](install.md) from the archive that your instructor gave you.",
      "In an empty folder, type `lab start \(first + startFlags)`, and follow [its page](\(first)/index.html).",
      suites.dropFirst().first.map { "Continue with [\($0.week)](\($0.week)/index.html). \(guide)" } ?? guide,
    ]
    let weeks = suites.map { suite in
      let stages = suite.stages.map { stage in
        let name = "\(stage.id) \(stage.title.localized)"
        return suite.kind == .introduction ? "- \(name)" : "- [\(name)](\(suite.week)/\(stage.id).html)"
      }
      return "## [\(suite.week): \(suite.title.localized)](\(suite.week)/index.html)\n\n"
        + stages.joined(separator: "\n")
    }
    // As character references, so that an instructor's title is never read as Markdown.
    let heading = title.unicodeScalars.map { "&#\($0.value);" }.joined()
    let summary: Text =
      "You write the nodes of a distributed system. `lab` runs them in a simulator that injects faults, and explains a run that breaks a rule."
    return
      (["# \(heading)", summary.localized, steps.map { "1. \($0.localized)" }.joined(separator: "\n")] + weeks)
      .joined(separator: "\n\n")
  }
}
