import CourseFolder
import Curriculum
import Foundation
import Languages
import Localization
import Platform

/// Looks for an exercise's solution and private files among the files that students get.
package struct ExerciseSecrets {
  private let exercise: ExerciseFolder
  /// The lines of each file that is handed out, by its path.
  private var handedOut: [String: [Substring]] = [:]
  /// The paths of the images and the data files.
  private let attachments: [String]

  /// Reads the files that students get.
  package init(of exercise: ExerciseFolder) throws {
    self.exercise = exercise
    attachments = try exercise.imagePaths() + exercise.publicDataPaths
    for path in try exercise.publicPaths() { handedOut[path] = try lines(of: path) }
  }

  /// A sentence for each file that gives a secret away.
  package func leaks() throws -> [Text] {
    let contents = handedOut.mapValues(Secret.Content.init)
    let solutions = try ProgrammingLanguages.all.map(solution)
    let privateFiles = try exercise.privatePaths.map { path in
      Secret(path: path, lines: try lines(of: path), known: handedOut[CheckProgram.mainFile, default: []])
    }
    let patches = try ["mutants", "variants", "shortcuts", "steps", "step-mutants"].flatMap(paths).map {
      Secret(path: $0, lines: try lines(of: $0))
    }
    // An editor's recovery file is rarely an exact copy. Private data may well be a part of the public data.
    let code = solutions.flatMap(\.files) + privateFiles.filter { exercise.sources[$0.path] != nil }
    let all = solutions.flatMap(\.files) + privateFiles + patches

    var copied: [String: String] = [:]
    for (path, content) in contents {
      let quotable = isPage(path) ? privateFiles : code.filter { !$0.isShort }
      let secret = all.first { $0.isCopied(by: content) } ?? quotable.first { $0.isMostly(in: [content]) }
      copied[path] = secret?.path
    }
    let copies = copied.sorted { $0.key < $1.key }.map { path, secret -> Text in
      "\(shown(path)) has the content of \(secret), and students would get it. Move or change that file."
    }
    let otherPages = contents.filter { isPage($0.key) && !isMarked($0.key) && copied[$0.key] == nil }
    let quotable = solutions.flatMap { $0.files.filter { !$0.isShort } + [$0.whole] }
    return copies + quotations(of: quotable, in: otherPages)
  }

  /// A warning about the files that are neither code, pages, images nor the checks' data, if there are any.
  package var unknownFilesWarning: Text? {
    let endings =
      [".md", "steps.tsv", "/names.tsv", "/gitignore"]
      + ProgrammingLanguages.all.flatMap { [$0.layout.sourceSuffix, $0.layout.manifest] }
    let unknown = handedOut.keys.filter {
      !endings.contains(where: $0.hasSuffix) && !attachments.contains($0)
    }.sorted()
    guard !unknown.isEmpty else { return nil }
    return "Students also get these files of unknown kinds:"
      + Text(verbatim: unknown.map { "\n  " + shown($0) }.joined())
  }

  /// A sentence for each page that has most of a solution's file, alone or together with other pages.
  private func quotations(of secrets: [Secret], in pages: [String: Secret.Content]) -> [Text] {
    var quoted: [String: String] = [:]
    for secret in secrets where secret.isMostly(in: Array(pages.values)) {
      let sufficient = pages.filter { secret.isMostly(in: [$0.value]) }
      let quoting = sufficient.isEmpty ? pages.filter { secret.isPartly(in: $0.value) } : sufficient
      quoted.merge(quoting.mapValues { _ in secret.path }) { first, _ in first }
    }
    return quoted.sorted { $0.key < $1.key }.map { page, secret in
      """
      \(shown(page)) quotes \(secret), and students would get it. Remove that code. If they should see it, add \
      this line to the page: \(PageRenderer.solutionMarker)
      """
    }
  }

  /// The files that a solution changes, and all of them as one text.
  private func solution(in language: any ProgrammingLanguage) throws -> (files: [Secret], whole: Secret) {
    let folder = "solution/" + language.id
    let files = try paths(in: folder).map { path in
      let starter = handedOut["starter" + path.trimmingPrefix("solution"), default: []]
      return (path: path, lines: try lines(of: path), starter: starter)
    }
    // A solution may repeat files of the starter. If it has no others, the starter is the solution.
    let changed = files.filter { !Set($0.lines).isSubset(of: $0.starter) }
    let secrets = (changed.isEmpty ? files : changed).map {
      Secret(path: $0.path, lines: $0.lines, known: $0.starter)
    }
    return (secrets, Secret(path: folder, lines: files.flatMap(\.lines), known: files.flatMap(\.starter)))
  }

  private func isPage(_ path: String) -> Bool { path.hasSuffix(".md") }

  private func isMarked(_ page: String) -> Bool {
    handedOut[page, default: []].contains(PageRenderer.solutionMarker[...])
  }

  private func paths(in folder: String) throws -> [String] {
    try SourceFiles.all(in: exercise.url.appendingPathComponent(folder)).map { folder + "/" + $0 }
  }

  private func lines(of path: String) throws -> [Substring] {
    let file = exercise.url.appendingPathComponent(path)
    // Students get a page as UTF-8, even if it was saved as UTF-16.
    return try (isPage(path) ? Data(FileText.withUnixLineEnds(of: file).utf8) : Data(contentsOf: file))
      .codeLines
  }

  private func shown(_ path: String) -> String {
    exercise.url.appendingPathComponent(path).path.pathFromCurrentFolder
  }
}
