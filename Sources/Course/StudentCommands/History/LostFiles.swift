import CourseFolder
import Curriculum
import Foundation
import Languages
import Localization
import ProgressDatabase
import TerminalOutput

/// Source files that are missing or emptied, and how to get them back.
///
/// A student may remove a file on purpose. So a run reports them only if the program does not build or crashes, and
/// only until something passes without them.
package struct LostFiles {
  /// After "select all", one key leaves a few bytes.
  private static let maxEmptiedBytes: Int = 16
  private static let minSubstantialBytes: Int = 100
  private static let maxNames: Int = 4

  private let history: SourceHistory
  private let missing: [String]
  private let emptied: [String]
  private let lastPass: SourceVersion?
  /// The latest version that has them all.
  private let latest: SourceVersion?

  /// Nil if no file is lost, or the history cannot be read.
  package init?(of suite: Suite, in course: Course) {
    guard FileManager.default.fileExists(atPath: course.database),
      let store = try? ProgressStore(file: course.database),
      let found = try? Self(suite, SourceHistory(of: suite.week, in: course, store: store)),
      !(found.missing + found.emptied).isEmpty
    else { return nil }
    self = found
  }

  private init(_ suite: Suite, _ history: SourceHistory) throws {
    self.history = history
    let store = history.store
    let present = try history.presentFiles().mapValues(\.count)
    let versions = try store.sourceVersions(week: suite.week)
    let passing = try store.lastPassingVersion(week: suite.week)
    let previous = try versions.first { try store.sourceSizes(of: $0) != present }
    var known = try passing.map(store.sourceSizes) ?? Self.starterSizes(of: suite, hasRun: !versions.isEmpty)
    known.merge(try previous.map(store.sourceSizes) ?? [:], uniquingKeysWith: max)
    known = known.filter { suite.language.layout.isStudentSource($0.key, of: suite) && $0.value > 0 }

    func isEmptied(_ path: String, in sizes: [String: Int]) -> Bool {
      known[path, default: 0] >= Self.minSubstantialBytes
        && sizes[path].map { $0 <= Self.maxEmptiedBytes } == true
    }
    missing = known.keys.filter { present[$0] == nil }.sorted()
    emptied = known.keys.filter { isEmptied($0, in: present) }.sorted()
    let lost = missing + emptied
    func hasAll(_ version: SourceVersion) throws -> Bool {
      let sizes = try store.sourceSizes(of: version)
      return lost.allSatisfy { sizes[$0] != nil && !isEmptied($0, in: sizes) }
    }
    lastPass = try passing.flatMap { try hasAll($0) ? $0 : nil }
    latest = try versions.first(where: hasAll)
  }

  private static func starterSizes(of suite: Suite, hasRun: Bool) throws -> [String: Int] {
    guard hasRun, suite.kind != .project else { return [:] }
    return try Starter(suite).files.reduce(into: [:]) { $0[$1.name] = $1.contents.count }
  }

  /// Names the files, and the commands that bring them back.
  package var lines: [Text] {
    let links = missing.filter {
      (try? FileManager.default.destinationOfSymbolicLink(atPath: history.folder.path + "/" + $0)) != nil
    }
    if let link = links.first {
      return [
        "\(Screen.harmless(history.shownPath(link))) is a symbolic link, which neither lab nor the grader follows. Put the file itself there."
      ]
    }
    let names: [Text] =
      missing.map { "\(Screen.harmless(history.shownPath($0))) is missing." }
      + emptied.map { "\(Screen.harmless(history.shownPath($0))) has been emptied." }
    let starter: Text = "lab start \(history.week) adds the starter's copy of each file that does not exist."
    let more: [Text] =
      names.count > Self.maxNames ? ["Other missing or emptied files: \(names.count - Self.maxNames)"] : []
    return names.prefix(Self.maxNames) + more + (commands.isEmpty ? [starter] : commands)
  }

  /// The commands that bring a stored version back.
  package var commands: [Text] {
    var lines: [Text] = []
    // This one undoes the least, so it comes first.
    if let latest, latest != lastPass {
      lines.append("To get back your latest complete code: lab restore \(latest.number)")
    }
    if let lastPass, let pass = lastPass.passes.last {
      lines.append("To get back the code that passed \(pass.text): lab restore \(lastPass.number)")
    }
    return lines
  }
}
