import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform
import TerminalOutput

/// The exercises of a class, and those that came with `lab`.
package struct ExerciseCatalog: Sendable {
  /// An installed exercise that one of the class replaces.
  package struct Replacement: Sendable {
    /// The name of the installed exercise.
    package let installed: String
    /// The name of the class's exercise.
    package let winner: String
    /// The name or the stage id that both have.
    package let sharedName: String
  }

  /// In the order of their names. One that cannot run has the stages of its last manifest, so that settings stay valid.
  package private(set) var suites: [Suite] = []
  /// What is wrong with an exercise, by its name.
  package private(set) var problems: [String: Text] = [:]
  /// The names of those that were only read, and whose manifests are out of date.
  package private(set) var changed: [String] = []
  /// The installed exercises that are left out.
  package private(set) var replacements: [Replacement] = []
  /// By path, so that a server loads only what has changed.
  private var loaded: [String: (folder: ExerciseFolder, result: Result<Suite, any Error>)] = [:]

  /// Creates an empty catalog.
  package init() {}

  static func folders(in parent: URL?) -> [URL] {
    guard let parent, let names = try? FileManager.default.contentsOfDirectory(atPath: parent.path) else {
      return []
    }
    return names.filter { !$0.hasPrefix(".") }.sorted().map { parent.appendingPathComponent($0) }.filter {
      FileManager.default.fileExists(atPath: $0.appendingPathComponent(CheckProgram.mainFile).path)
    }
  }

  /// Reads the exercises. One of the class replaces an installed one that has the same name or a stage with the same id.
  ///
  /// - Parameter runsChecks: Whether the checks of the class's trusted exercises may run. Of all others, only the manifests are read.
  package mutating func load(_ classFolder: ClassFolder?, runsChecks: Bool, beside weeks: [Suite]) {
    let own = classFolder?.exercises ?? []
    let ownNames = own.map(\.lastPathComponent)
    let allInstalled = Self.folders(in: ExerciseFolder.installedParent)
    let installed = allInstalled.filter { !ownNames.contains($0.lastPathComponent) }
    replacements = allInstalled.filter { !installed.contains($0) && !own.map(\.path).contains($0.path) }
      .map(\.lastPathComponent).map { Replacement(installed: $0, winner: $0, sharedName: $0) }
    suites = []
    problems = [:]
    changed = []
    let ownSuites = own.compactMap { suite(at: $0, runsChecks: runsChecks) }
    // A broken copy of an exercise must not take the stages of the original.
    let working = ownSuites.filter { problems[$0.week] == nil }
    let broken = ownSuites.filter { problems[$0.week] != nil }
    for suite in working + broken + installed.compactMap({ suite(at: $0, runsChecks: true) }) {
      do { try add(suite, beside: weeks) } catch {
        problems[suite.week] = problems[suite.week] ?? Text(describing: error)
      }
    }
    suites.sort { $0.week < $1.week }
  }

  private mutating func suite(at url: URL, runsChecks: Bool) -> Suite? {
    do { try Self.validate(name: url.lastPathComponent) } catch {
      problems[url.lastPathComponent] = Text(describing: error)
      return nil
    }
    var folder = ExerciseFolder(url)
    let refusal = ExerciseTrust.refusal(of: folder)
    if runsChecks, refusal == nil {
      do { return try runnableSuite(of: folder) } catch { folder.problem = Text(describing: error) }
      problems[folder.name] = folder.problem
      return ExerciseManifest(storedIn: folder).map { Suite(folder, $0) }
    }
    problems[folder.name] = folder.problem
    folder.problem =
      refusal ?? folder.problem ?? "its manifest is missing or damaged. Running lab verify on it writes one"
    guard let manifest = ExerciseManifest(storedIn: folder) else {
      problems[folder.name] = folder.problem
      return nil
    }
    if !manifest.isCurrent(in: folder) { changed.append(folder.name) }
    Language.addCatalogs(in: url)
    return Suite(folder, manifest)
  }

  private mutating func runnableSuite(of folder: ExerciseFolder) throws -> Suite {
    if let known = loaded[folder.url.path], known.folder == folder { return try known.result.get() }
    Language.addCatalogs(in: folder.url)
    let result = Result { try Suite(folder) }
    loaded[folder.url.path] = (folder, result)
    return try result.get()
  }

  private mutating func add(_ suite: Suite, beside weeks: [Suite]) throws {
    for other in weeks + suites {
      guard let name = suite.names.first(where: other.has(name:)) else { continue }
      if suite.exercise?.isInstalled == true {
        return replacements.append(Replacement(installed: suite.week, winner: other.week, sharedName: name))
      }
      throw UsageError(
        "\(suite.folder.pathFromCurrentFolder): \(other.week) already uses the name \(name). Choose another one"
      )
    }
    suites.append(suite)
  }

  /// A name is also that of a folder, a module and a key in `course.yaml`.
  static func validate(name: String) throws {
    let isPlain = name.allSatisfy { $0.isASCII && ($0.isLowercase || $0.isNumber || $0 == "-") }
    guard isPlain, name.first?.isLetter == true, name.count <= 30 else {
      throw UsageError(
        "\"\(Screen.harmless(name))\" cannot be an exercise's name. Start with a letter, and use up to 30 small letters, digits and hyphens, such as: leases"
      )
    }
  }
}

extension Suite {
  fileprivate var names: [String] { [week] + stages.map(\.id) }

  /// Whether a word in small letters is its name, its number, its title or its folder.
  package func isCalled(_ word: String) -> Bool {
    [week, title.english.lowercased(), folder.lowercased()].contains(word) || week == "week" + word
  }

  /// Whether it or one of its stages is called so, in any letter case.
  package func has(name: String) -> Bool { names.contains { $0.lowercased() == name.lowercased() } }
}
