import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform
import TerminalOutput

/// The exercises of a class, and those that came with `lab`.
package struct ExerciseCatalog: Sendable {
  /// Those that could be loaded, in the order of their names.
  package private(set) var suites: [Suite] = []
  /// What is wrong with each of the others, by its name.
  package private(set) var problems: [String: Text] = [:]
  /// By folder and digest, so that a server loads only what has changed.
  private var loaded: [[String]: Result<Suite, any Error>] = [:]

  /// Creates an empty catalog.
  package init() {}

  /// The nearest folder with exercises. Checks are code, so another user's folder counts only from inside.
  package static func classFolder(around directory: URL) -> URL? {
    directory.foldersUpwards.first { folder in
      let parent = folder.appendingPathComponent(ExerciseFolder.parentName)
      let isTrusted =
        folder.path == directory.path || (try? FileStatus(atPath: parent.path))?.isOwnFolder == true
      return isTrusted && !folders(in: parent).isEmpty
    }
  }

  private static func folders(in parent: URL?) -> [URL] {
    guard let parent, let names = try? FileManager.default.contentsOfDirectory(atPath: parent.path) else {
      return []
    }
    return names.filter { !$0.hasPrefix(".") }.sorted().map { parent.appendingPathComponent($0) }.filter {
      FileManager.default.fileExists(atPath: $0.appendingPathComponent(CheckProgram.mainFile).path)
    }
  }

  /// Reads the exercises. One of the class replaces an installed one that has the same name or a stage with the same id.
  package mutating func load(classFolder: URL?, beside weeks: [Suite]) {
    let own = Self.folders(in: classFolder?.appendingPathComponent(ExerciseFolder.parentName))
    let installed = Self.folders(in: ExerciseFolder.installedParent).filter {
      !own.map(\.lastPathComponent).contains($0.lastPathComponent)
    }
    let earlier = loaded
    self = ExerciseCatalog()
    for url in own + installed {
      do {
        try Self.validate(name: url.lastPathComponent)
        let folder = try ExerciseFolder(url)
        let key = [url.path, folder.digest]
        if earlier[key] == nil { Language.addCatalogs(in: url) }
        let result = earlier[key] ?? Result { try Suite(folder) }
        loaded[key] = result
        try add(result.get(), beside: weeks)
      } catch {
        problems[url.lastPathComponent] = Text(describing: error)
      }
    }
    suites.sort { $0.week < $1.week }
  }

  private mutating func add(_ suite: Suite, beside weeks: [Suite]) throws {
    for other in weeks + suites {
      guard let name = suite.names.first(where: other.has(name:)) else { continue }
      if suite.exercise?.isInstalled == true { return }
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

  /// Whether it or one of its stages is called so, in any letter case.
  package func has(name: String) -> Bool { names.contains { $0.lowercased() == name.lowercased() } }
}
