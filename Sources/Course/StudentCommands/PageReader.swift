import Builds
import CourseFiles
import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform
import TerminalOutput
import WeekDiagrams

/// Finds a handout or a page of the manual, and shows it.
package struct PageReader {
  private static let apiPage: String = "api"

  private let context: CommandContext
  private let week: String?
  private let programming: LanguageChoice

  /// - Parameter week: The week that was named, if any.
  package init(context: CommandContext, week: String?, programming: LanguageChoice) {
    self.context = context
    self.week = week
    self.programming = programming
  }

  /// Shows the page that a word names, or else the week's handout. By default, it is in the course folder's language.
  package func show(_ stage: String?, in language: CourseLanguage?) throws {
    let course = try? Course.containing(context.currentFolder)
    let current = course.flatMap { try? currentSuite(in: $0) }
    let page =
      stage.map { String($0.lowercased().prefix { $0 != "." }) }
      ?? (current?.kind == .project ? "projects" : nil)
    let language = language ?? course?.language ?? .english
    let code = programming.language ?? current?.language ?? ProgrammingLanguages.standard
    if let page, let text = Manual.text(of: page, in: language, for: code) {
      return try display(lines(of: text))
    }
    if page == Self.apiPage, let text = try sharedAPI(of: current ?? defaultSuite(), in: language) {
      return try display(lines(of: text))
    }
    Language.select(language.rawValue)
    if page == "notes" {
      return try showNotes(programming.applied(to: suite(with: nil, typed: nil, course)), in: language)
    }
    let found = try suite(with: page, typed: stage, course)
    let usual = course.map { context.forReading(found, in: $0) } ?? found
    // The introduction to a programming language needs no flag.
    let suite =
      try page.flatMap(ProgrammingLanguages.named).map(found.written) ?? programming.applied(to: usual)
    Language.select(names: usual.codeNames)
    let handout = try Handout(suite, language)
    let named = suite.stages.first { $0.id.lowercased() == page }
    // A scenario is described on its stage's reference page.
    let isScenario = named?.scenarios.contains { $0.id.lowercased() == stage?.lowercased() } == true
    let wanted = isScenario ? named.map(Handout.referenceName)?.lowercased() : page
    let essay = (suite.essaysInLanguage + references(of: suite)).first { $0.lowercased() == wanted }
    let isWeek = named == nil && essay == nil
    let text = try essay.map(handout.essay) ?? named.map(handout.part) ?? handout.week()
    if let course { try MistakePicture.draw(usual, into: course.hidden.appendingPathComponent("pictures")) }
    let pictures =
      course.map { BrowserAddress.current.of(path: $0.displayPath(".lab/pictures")) } ?? ".lab/pictures"
    var lines = lines(of: text.replacing("(" + Handout.diagramFolder, with: "(./\(pictures)/"))
    if isWeek { lines += footer(of: suite).map(\.localized) }
    try display(lines)
  }

  /// The API of a unit that is not a week with such a page; nil for such a week.
  private func sharedAPI(of unit: Suite, in language: CourseLanguage) throws -> String? {
    guard !unit.essays.contains(Self.apiPage) else { return nil }
    let suite = try programming.applied(to: unit)
    if suite.isProject { return Manual.text(of: "projects", in: language, for: suite.language) }
    return (try? Handout(suite, language).essay(Self.apiPage))
      ?? Manual.text(of: Manual.nodeAPI, in: language, for: suite.language)
  }

  /// The week that is meant where none has been started.
  private func defaultSuite() throws -> Suite {
    if let week { return try context.topics.suite(week) }
    let settings = context.studentSettings
    let first = settings.units.first { $0.kind != .introduction } ?? settings.units.first
    return try first ?? context.topics.suite(CourseFiles.firstWeek)
  }

  /// Shows the instructor's notes. Their diagrams go into the cache, because an instructor may have no course folder.
  private func showNotes(_ suite: Suite, in language: CourseLanguage) throws {
    let noNotes = UsageError("\(suite.week) has no notes for instructors")
    guard suite.exercise?.isInstalled != false else { throw noNotes }
    let file = try SolutionCourse.repository().appendingPathComponent(
      "Solutions/Notes/" + language.fileName(context.topics.suite(suite.week).week))
    guard FileManager.default.fileExists(atPath: file.path) else { throw noNotes }
    let pictures = InstallLayout.cache.appendingPathComponent("pictures/" + language.rawValue)
    try MistakePicture.draw(suite, into: pictures)
    let renderer = try PageRenderer(suite, folder: suite.starterFolder())
    let text = try renderer.render(String(contentsOf: file, encoding: .utf8))
    try display(lines(of: text.replacing("(" + Handout.diagramFolder, with: "(\(pictures.path)/")))
  }

  /// The commands that show the week's other pages.
  private func footer(of suite: Suite) -> [Text] {
    let flag = programming.language.map { " --\($0.id)" } ?? ""
    func commands(_ pages: [String]) -> String {
      pages.map { "lab read \($0)" + flag }.joined(separator: ", ")
    }
    let listed = context.studentSettings.units.first { $0.week == suite.week } ?? suite
    var lines: [Text] = ["", "Stages: \(commands(listed.stages.map(\.id)))"]
    if !suite.essaysInLanguage.isEmpty { lines.append("More pages: \(commands(suite.essaysInLanguage))") }
    return lines + ["The manual: lab read \(Manual.index)"]
  }

  private func references(of suite: Suite) -> [String] {
    suite.kind == .introduction ? [] : suite.stages.map(Handout.referenceName)
  }

  private func lines(of text: String) -> [String] {
    Markdown.lines(text, columns: min(100, Screen.columns() ?? 100), hasColour: Screen.hasColour(on: .output))
  }

  /// The week or project that `lab test` would choose.
  private func currentSuite(in course: Course) throws -> Suite {
    try context.suite(in: course, named: week, following: try? context.agenda(of: course))
  }

  /// The week that has a page, or the one that is meant if none is named.
  private func suite(with page: String?, typed: String?, _ course: Course?) throws -> Suite {
    guard let page else {
      return try course.map { try currentSuite(in: $0) } ?? defaultSuite()
    }
    var suites = try week.map { [try context.topics.suite($0)] } ?? context.suites
    if week == nil, page == Self.apiPage { suites.insert(try defaultSuite(), at: 0) }
    // Every week has an API page: the current week's is meant.
    if week == nil, let current = course.flatMap({ try? currentSuite(in: $0) }),
      current.kind != .project
    {
      suites = [current] + suites.filter { $0.week != current.week }
    }
    func pages(of suite: Suite) -> [String] {
      let essays = suite.languages.flatMap { suite.written(in: $0).essaysInLanguage }
      return [suite.week] + suite.stages.map(\.id) + suite.essays
        + essays.filter { !suite.essays.contains($0) }
    }
    if let found = suites.first(where: {
      (pages(of: $0) + references(of: $0)).contains { $0.lowercased() == page }
    }) {
      return found
    }
    let known = suites.flatMap(pages) + Manual.pages + (SolutionCourse.isAvailable ? ["notes"] : [])
    let nearest = NearestName.of(page, among: known + suites.flatMap(references))
    throw UsageError(
      "there is no page \"\(typed ?? page)\". "
        + (nearest.map { "Did you mean: lab read \($0)" } ?? "There are: \(known.joined(separator: ", "))"))
  }

  /// In the student's pager on a terminal, otherwise as it is.
  private func display(_ lines: [String]) throws {
    let text = lines.joined(separator: "\n") + "\n"
    if Screen.isTerminal(.output), Screen.moves, Terminal.page(text) { return }
    try Screen.write(text, to: .output)
  }
}
