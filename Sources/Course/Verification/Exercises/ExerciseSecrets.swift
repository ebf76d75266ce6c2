import CourseFolder
import Curriculum
import Foundation
import Languages
import Localization
import Platform

/// Looks for an exercise's solution and private checks among the files that students get.
package struct ExerciseSecrets {
  private struct Secret {
    let path: String
    let lines: [Substring]
    /// The lines that the file's public version lacks.
    let ownLines: Set<Substring>

    /// An editor's recovery file is rarely an exact copy.
    func isMostly(in other: [Substring]) -> Bool {
      ownLines.count >= 4 && 4 * ownLines.intersection(other).count >= 3 * ownLines.count
    }
  }

  private let exercise: ExerciseFolder
  /// The lines of each file that is handed out, by its path.
  private var handedOut: [String: [Substring]] = [:]
  /// The paths of the images and the data files.
  private let attachments: [String]

  /// Reads the files that students get.
  package init(of exercise: ExerciseFolder) throws {
    self.exercise = exercise
    attachments = try exercise.imagePaths() + exercise.dataFiles.keys
    for path in try exercise.publicPaths() { handedOut[path] = try lines(of: path) }
  }

  /// A sentence for each file that gives a secret away.
  package func leaks() throws -> [Text] {
    let secrets = try solutionSecrets() + otherSecrets()
    return handedOut.sorted { $0.key < $1.key }.compactMap { path, lines in
      // A hint may quote the solution on purpose.
      let isPage = path.hasSuffix(".md")
      guard let secret = secrets.first(where: { $0.lines == lines || (!isPage && $0.isMostly(in: lines)) })
      else {
        return nil
      }
      return
        "\(shown(path)) has the content of \(secret.path), and students would get it. Move or change that file."
    }
  }

  /// A warning about the files that are neither code, pages, images nor the checks' data, if there are any.
  package var unknownFilesWarning: Text? {
    let endings =
      [".md", "steps.tsv", "/gitignore"]
      + ProgrammingLanguages.all.flatMap { [$0.layout.sourceSuffix, $0.layout.manifest] }
    let unknown = handedOut.keys.filter {
      !endings.contains(where: $0.hasSuffix) && !attachments.contains($0)
    }.sorted()
    guard !unknown.isEmpty else { return nil }
    return "Students also get these files of unknown kinds:"
      + Text(verbatim: unknown.map { "\n  " + shown($0) }.joined())
  }

  private func solutionSecrets() throws -> [Secret] {
    try ProgrammingLanguages.all.flatMap { language -> [Secret] in
      let files = try paths(in: "solution/" + language.id).map { path in
        let lines = try lines(of: path)
        let starter = handedOut["starter" + path.trimmingPrefix("solution"), default: []]
        return Secret(path: path, lines: lines, ownLines: Set(lines).subtracting(starter))
      }.filter { !$0.lines.isEmpty }
      // A solution may repeat files of the starter. If it has no others, the starter is the solution.
      let changed = files.filter { !$0.ownLines.isEmpty }
      return changed.isEmpty ? files : changed
    }
  }

  private func otherSecrets() throws -> [Secret] {
    var secrets = try ["mutants", "variants", "shortcuts", "steps", "step-mutants"].flatMap(paths).map {
      Secret(path: $0, lines: try lines(of: $0), ownLines: [])
    }
    if exercise.hasPrivateChecks {
      let lines = try lines(of: CheckProgram.privateFile)
      let ownLines = Set(lines).subtracting(handedOut[CheckProgram.mainFile, default: []])
      secrets.append(Secret(path: CheckProgram.privateFile, lines: lines, ownLines: ownLines))
    }
    return secrets.filter { !$0.lines.isEmpty }
  }

  private func paths(in folder: String) -> [String] {
    ((try? SourceFiles.all(in: exercise.url.appendingPathComponent(folder))) ?? []).map { folder + "/" + $0 }
  }

  private func lines(of path: String) throws -> [Substring] {
    try Data(contentsOf: exercise.url.appendingPathComponent(path)).codeLines
  }

  private func shown(_ path: String) -> String {
    exercise.url.appendingPathComponent(path).path.pathFromCurrentFolder
  }
}
