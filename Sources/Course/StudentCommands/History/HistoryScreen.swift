import Curriculum
import Foundation
import Platform
import ProgressDatabase
import Settings
import TerminalOutput

/// What `lab diff` and `lab restore` print.
package struct HistoryScreen {
  /// With the passes, this fits a small terminal.
  private static let recentVersions: Int = 10

  private let history: SourceHistory

  /// Creates the screens of a unit's history.
  package init(_ history: SourceHistory) { self.history = history }

  /// Lists the recent versions and the last pass of each stage, or all versions.
  package func showVersions(all listsAll: Bool) throws {
    let versions = try history.store.sourceVersions(week: history.week)
    guard !versions.isEmpty else {
      return Screen.say("No version of \(history.week) is stored yet. Each lab next and lab test stores one.")
    }
    let lastPasses = try Set(versions.flatMap(\.passes).map(\.stage)).compactMap {
      try history.store.lastPassingVersion(week: history.week, stage: $0)
    }
    let shown = versions.enumerated().filter { index, version in
      listsAll || index < Self.recentVersions || lastPasses.contains(version)
    }
    Screen.say("Versions of \(history.week), the latest first:")
    for (index, version) in shown {
      let number = Screen.pad(verbatim: String(version.number), 4)
      let row =
        "  \(number) \(version.time)  \(version.state.localized)"
        + (try changes(in: version, since: versions.dropFirst(index + 1).first)).localized
      Screen.say(verbatim: row.cut(toColumns: Screen.columns() ?? .max))
    }
    if shown.count < versions.count {
      Screen.say("For all \(versions.count) versions: lab restore \(history.week) --list --all")
    }
    Screen.say("Compare one: lab diff NUMBER   Bring it back: lab restore NUMBER")
  }

  private func changes(in version: SourceVersion, since previous: SourceVersion?) throws -> Text {
    guard let previous else { return "" }
    let old = try history.store.sourceDigests(of: previous)
    let new = try history.store.sourceDigests(of: version)
    let paths = Set(old.keys).union(new.keys).filter { old[$0] != new[$0] }.sorted()
    let names = paths.map { Screen.harmless(URL(fileURLWithPath: $0).lastPathComponent) }
    return "; " + "changed \(names.joined(separator: ", "))"
  }

  /// Shows what has changed since a version, as a unified diff.
  package func showChanges(since version: SourceVersion) throws {
    let old = try history.store.sources(of: version)
    let new = try history.presentFiles()
    guard old != new else { return Screen.say("No source file has changed since \(version.name).") }
    Screen.note("Changes since \(version.name):")
    for path in Set(old.keys).union(new.keys).sorted() where old[path] != new[path] {
      for line in UnifiedDiff.lines(of: history.shownPath(path), from: old[path], to: new[path]) {
        let text = line.text.components(separatedBy: "\t").map(Screen.harmless).joined(separator: "\t")
        Screen.say(verbatim: line.colour.map { Screen.paint(verbatim: text, $0) } ?? text)
      }
    }
    Screen.note("To undo these changes: lab restore \(version.number)")
  }

  /// Restores a version, or one file of it, and says how to undo that.
  package func restore(_ version: SourceVersion, only path: String? = nil) throws {
    precondition(version.week == history.week)
    try restore(history.store.sources(of: version), only: path, named: version.name)
  }

  /// The same for the starter.
  package func restoreStarter(of suite: Suite, only path: String?) throws {
    try restore(SourceHistory.starterFiles(of: suite), only: path, named: "the starter of \(suite.week)")
  }

  private func restore(_ files: [String: Data], only path: String?, named name: Text) throws {
    let shownPath = path.map { Screen.harmless(history.shownPath($0)) }
    if let path, let shownPath, files[path] == nil { throw UsageError("\(shownPath) is not in \(name)") }
    let hadFolder = FileManager.default.fileExists(atPath: history.folder.path)
    guard let restoration = try history.restore(files, only: path) else {
      return Screen.say(
        shownPath.map { "\($0) has not changed since \(name)." }
          ?? "No source file has changed since \(name).")
    }
    Screen.say(path == nil ? "Restored \(name)." : "Restored one file of \(name).")
    for path in restoration.written { Screen.say("  wrote \(Screen.harmless(history.shownPath(path)))") }
    for path in restoration.removed { Screen.say("  removed \(Screen.harmless(history.shownPath(path)))") }
    if !hadFolder { Screen.say("To add the files that are not code: lab start \(history.week)") }
    Screen.say("Your files from before are stored. To undo this: lab restore \(restoration.undo)")
  }
}

extension SourceVersion {
  fileprivate var time: String {
    TimeWords.text(Date(timeIntervalSince1970: Double(storedMilliseconds) / 1_000), in: .current)
  }

  fileprivate var state: Text {
    guard passes.isEmpty else { return "passed \(passes.map(\.text).joined(by: ", "))" }
    return wasTested ? "tested" : "stored by lab restore"
  }

  fileprivate var name: Text { "version \(number) of \(week) (\(time), \(state))" }
}
