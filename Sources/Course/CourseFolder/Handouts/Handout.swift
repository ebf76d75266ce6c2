import Curriculum
import Foundation
import Platform

/// A week's texts as this `lab` brings them, in the course's languages; English stands in for what is not translated.
public struct Handout: Sendable {
  /// Where a stage's page links to for its diagrams, as seen from that page in a course folder.
  package static let diagramFolder: String = "../../.lab/pictures/"

  private let folder: URL
  private let suite: Suite
  private let language: CourseLanguage
  /// Where the reader finds an exercise's images. By default, its own folder.
  package var imageFolder: String

  /// - Parameter courseFiles: where the course's files lie, if not beside this program.
  public init(_ suite: Suite, _ language: CourseLanguage, in courseFiles: URL? = nil) throws {
    folder = try suite.starterFolder(in: courseFiles)
    self.suite = suite
    self.language = language
    imageFolder = folder.path
  }

  /// The week's handout, as Markdown.
  public func week() throws -> String {
    guard let text = text("README") else {
      throw LabError(translatable: "there is no README.md in \(folder.path)")
    }
    return text
  }

  /// A stage's part: a file of its own, or its section of the week's handout.
  public func part(_ stage: Stage) throws -> String {
    if let text = text("Handout/\(stage.id)") { return text }
    let lines = try week().components(separatedBy: "\n")
    let isHeading = { (line: String) in line.hasPrefix("## ") }
    guard let start = lines.firstIndex(where: { $0.hasPrefix("## \(stage.id) ") || $0 == "## \(stage.id)" })
    else {
      throw LabError(translatable: "the handout of \(suite.week) has no part on \(stage.id)")
    }
    let end = lines[(start + 1)...].firstIndex(where: isHeading) ?? lines.endIndex
    return lines[start..<end].joined(separator: "\n")
  }

  /// The name of the page with a stage's contract, scenarios and requirements. An introduction's stages have none.
  package static func referenceName(of stage: Stage) -> String { stage.id + "-reference" }

  /// The steps that `lab next` checks: the numbered sections of a stage's part. There are none without checks.
  package func steps(_ stage: Stage) throws -> [StageStep] {
    let checks = try StageStep.Check.read(of: stage, in: suite, folder: folder)
    guard !checks.isEmpty else { return [] }
    let sections = try part(stage).components(separatedBy: "\n##")
    return try zip(1..., checks).map { number, row in
      let mark = "# \(number). "
      guard let section = sections.first(where: { $0.hasPrefix(mark) })?.dropFirst(mark.count) else {
        throw LabError(translatable: "the handout of \(stage.id) has no step \(number)")
      }
      let title = section.prefix { $0 != "\n" }
      let text = section.dropFirst(title.count).trimmingCharacters(in: .whitespacesAndNewlines)
      return StageStep(
        number: number, title: String(title), text: text, check: row.check, rewrittenStages: row.rewrites)
    }
  }

  /// One hint for each of a stage's steps.
  package func stepHints(_ stage: Stage) -> [Hint] { Hint.all(in: text("Hints/\(stage.id)-steps") ?? "") }

  /// A page beside the stages' parts.
  public func essay(_ name: String) throws -> String {
    let generated = suite.stages.first { Self.referenceName(of: $0) == name }?.reference
    guard let text = text("Handout/\(name)") ?? generated?.localized else {
      throw LabError(translatable: "there is no Handout/\(name).md in \(folder.path)")
    }
    return text
  }

  /// A stage's hints, the gentlest first; none if there is no file of hints.
  public func hints(_ stage: Stage) -> [Hint] { Hint.all(in: text("Hints/\(stage.id)") ?? "") }

  private func text(_ name: String) -> String? {
    // A programming language's own page replaces the shared one, and has its names already.
    for source in [suite.codeFolder(in: folder), folder] {
      for language in [language, .english] {
        let file = source.appendingPathComponent(language.fileName(name))
        guard var text = try? FileText.withUnixLineEnds(of: file) else { continue }
        if suite.exercise != nil { text = normalized(text, at: language.fileName(name)) }
        return source == folder ? PageRenderer(suite, folder: folder).render(text) : text
      }
    }
    return nil
  }

  /// An author's page with plain spaces in its headings, and with links that lead to its images from anywhere.
  private func normalized(_ page: String, at path: String) -> String {
    let lines = page.components(separatedBy: "\n").map { line in
      line.hasPrefix("##") ? line.split(whereSeparator: \.isWhitespace).joined(separator: " ") : line
    }
    return PageImages(in: lines.joined(separator: "\n"), at: path).page { image in
      let target = imageFolder + "/" + image
      return target.addingPercentEncoding(withAllowedCharacters: .urlPathAllowed) ?? target
    }
  }
}

/// A hint: what it is about, and what it says.
public struct Hint: Sendable, Equatable {
  public let title: String
  public let text: String

  /// The hints of a file: each begins with a heading of the second level.
  static func all(in file: String) -> [Hint] {
    var hints: [(title: String, lines: [String])] = []
    for line in file.components(separatedBy: "\n") {
      if line.hasPrefix("## ") {
        hints.append((String(line.dropFirst(3)), []))
      } else if !hints.isEmpty {
        hints[hints.count - 1].lines.append(line)
      }
    }
    return hints.map {
      Hint(
        title: $0.title,
        text: $0.lines.joined(separator: "\n").trimmingCharacters(in: .whitespacesAndNewlines))
    }
  }
}
