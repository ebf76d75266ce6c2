import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform
import ProgressDatabase
import TerminalOutput

/// A unit's source files on the disk, and their earlier versions in the progress database.
package struct SourceHistory {
  /// A unit with more code than this is not stored.
  static let maxVersionBytes: Int = 4_000_000

  /// The name of the unit or project.
  package let week: String
  let course: Course
  let store: ProgressStore

  /// Opens the history of a unit, whose folder need not exist.
  package init(of week: String, in course: Course, store: ProgressStore) {
    self.week = week
    self.course = course
    self.store = store
  }

  var folder: URL { course.folder.appendingPathComponent(week) }

  /// A file's path from the current folder.
  func shownPath(_ path: String) -> String { course.displayPath("\(week)/\(path)") }

  /// The code and the tests as they are now, by their paths. Throws a `UsageError` if they are too large to store.
  package func presentFiles() throws -> [String: Data] {
    guard FileManager.default.fileExists(atPath: folder.path) else { return [:] }
    let paths = Self.code(among: try SourceFiles.all(in: folder.resolvingSymlinksInPath()))
    let sizes = try paths.map {
      (path: $0, bytes: try FileStatus(atPath: folder.appendingPathComponent($0).path).size)
    }
    if sizes.map(\.bytes).reduce(0, +) > Self.maxVersionBytes,
      let largest = sizes.max(by: { $0.bytes < $1.bytes })
    {
      throw UsageError(
        "\(week)/ has more than \(Self.maxVersionBytes / 1_000_000) MB of code, which is too much for lab diff and lab restore. The largest file is \(shownPath(largest.path))"
      )
    }
    return try paths.reduce(into: [:]) { $0[$1] = try Data(contentsOf: folder.appendingPathComponent($1)) }
  }

  /// Stores a version with a submission's files in place of the student's modules. Tests and other code stay as they are.
  package func store(submitted files: [String: Data], of suite: Suite) throws -> SourceVersion {
    let others = try presentFiles().filter { !suite.language.layout.isStudentSource($0.key, of: suite) }
    let number = try store.storeSources(
      others.merging(files) { $1 }, week: week, isTested: false, trimmingTo: nil)
    guard let version = try store.sourceVersion(number) else {
      throw LabError("version \(number) was not stored")
    }
    return version
  }

  /// The code and the tests of a unit's starter, by their paths.
  package static func starterFiles(of suite: Suite) throws -> [String: Data] {
    let files = try Starter(suite).files
    let paths = code(among: files.map(\.name))
    return files.filter { paths.contains($0.name) }.reduce(into: [:]) { $0[$1.name] = $1.contents }
  }

  /// The version from which one file is restored: the latest that has it if it is missing, and else the last pass.
  package func version(toRestore path: String) throws -> SourceVersion? {
    guard try presentFiles()[path, default: Data()].isEmpty else {
      return try store.lastPassingVersion(week: week)
    }
    let versions = try store.sourceVersions(week: week)
    guard let latest = try versions.first(where: { try store.sourceSizes(of: $0)[path, default: 0] > 0 })
    else { throw UsageError("no stored version has the file \(Screen.harmless(shownPath(path)))") }
    return latest
  }

  private static func code(among paths: [String]) -> [String] {
    let isOther = ProgrammingLanguages.otherMarkers.allSatisfy(paths.contains)
    return paths.filter(isOther ? ProgrammingLanguages.other.layout.isSource : isCode)
  }

  /// In any programming language, because a version can be older than a change of the language.
  private static func isCode(_ path: String) -> Bool {
    ProgrammingLanguages.all.map(\.layout).contains { layout in
      let isInPlace =
        !path.contains("/") || [layout.sourceFolder, layout.testFolder].contains(where: path.hasPrefix)
      return isInPlace && path.hasSuffix(layout.sourceSuffix)
    }
  }
}
