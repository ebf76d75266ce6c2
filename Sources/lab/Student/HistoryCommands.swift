import ArgumentParser
import CourseFolder
import Curriculum
import Exercises
import Foundation
import Languages
import Platform
import ProgressDatabase
import Projects
import StudentCommands
import TerminalOutput
import WorkshopClient

struct DiffCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "diff", abstract: "Show what you have changed since the last pass.")

  @OptionGroup var choice: VersionArgument

  func run() throws {
    let (history, version) = try choice.resolve()
    try HistoryScreen(history).showChanges(since: VersionArgument.require(version, of: history.week))
  }
}

struct RestoreCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "restore", abstract: "Bring back the code of the last pass, or another version.",
    discussion: """
      Every lab next and lab test stores your source files, on this computer only. This command stores them too \
      before it changes any, so you can undo it.

      lab restore FILE        one file, from the last pass
      lab restore 7 FILE      one file, from version 7
      lab restore --starter   the files as you first got them
      """)

  @OptionGroup var choice: VersionArgument
  @Argument(help: "Restore only this source file.", completion: .file()) var file: String?
  @Flag(help: "Restore the starter's code instead of a stored version.") var starter: Bool = false
  @Flag(help: "List the recent and the passing versions instead.") var list: Bool = false
  @Flag(help: "With --list: list all versions.") var all: Bool = false
  @Option(
    help: ArgumentHelp(
      "Fetch the code that you sent with this receipt, which lab status shows.", valueName: "number"))
  var receipt: Int64?

  func validate() throws {
    if all, !list { throw ValidationError(translating: "--all needs --list") }
    if starter || file != nil, list || receipt != nil {
      throw ValidationError(translating: "--list and --receipt take no file, and no --starter")
    }
    if receipt != nil, list || choice.version != nil {
      throw ValidationError(translating: "--receipt takes no version, and no --list")
    }
  }

  func run() throws {
    if receipt != nil { try Lab.context.refuseInHunt() }
    let course = try Lab.context.openCourse()
    if let receipt {
      return try Membership(requiredOf: course).restore(receipt: receipt, among: Lab.topics.suites)
    }
    if Membership(of: course) != nil, Lab.context.startedSuites(in: course).isEmpty {
      Screen.note("To fetch code that you sent: lab restore --receipt NUMBER")
    }
    var choice = choice
    var typed = file
    if file == nil, let word = choice.version,
      ProgrammingLanguages.all.contains(where: { word.hasSuffix($0.layout.sourceSuffix) })
    {
      typed = choice.version.take()
    }
    let namesVersion = choice.version != nil
    let place = typed.map { Self.place(ofFile: $0, in: course) }
    choice.version = choice.version ?? place?.week
    let (history, version) = try choice.resolve()
    guard !list else { return try HistoryScreen(history).showVersions(all: all) }
    if let week = place?.week, week != history.week {
      throw UsageError("that file is in \(week), but that version is of \(history.week)")
    }
    if starter {
      let suite = try Lab.context.suite(in: course, named: history.week)
      guard suite.kind != .project else { throw UsageError("a project has no starter") }
      return try HistoryScreen(history).restoreStarter(of: suite, only: place?.path)
    }
    let chosen = try namesVersion ? version : place.map { try history.version(toRestore: $0.path) } ?? version
    try HistoryScreen(history).restore(VersionArgument.require(chosen, of: history.week), only: place?.path)
  }

  /// A file's week, and its path there. One that is in no week's folder is taken as a path in the current week.
  private static func place(ofFile typed: String, in course: Course) -> (week: String?, path: String) {
    let file = URL(fileURLWithPath: typed).standardized.pathComponents
    let root = course.folder.pathComponents
    let parts = file.starts(with: root) ? file.dropFirst(root.count) : []
    let weeks = Lab.topics.suites.map(\.week) + ProjectFolder.all(in: course).map(\.week)
    guard let week = parts.first, weeks.contains(week) else { return (nil, typed) }
    return (week, parts.dropFirst().joined(separator: "/"))
  }
}

/// The argument that selects a stored version.
struct VersionArgument: ParsableArguments {
  @Argument(
    help: "A version's number, or a stage or topic for its last pass. By default, the topic that you work in."
  )
  var version: String?

  /// The unit's history, and the version; nil if nothing has passed there.
  func resolve() throws -> (history: SourceHistory, version: SourceVersion?) {
    let course = try Lab.context.openCourse()
    let store = try ProgressStore(file: course.database)
    if let number = version.flatMap({ Int64($0) }) {
      guard let found = try store.sourceVersion(number) else {
        throw UsageError("there is no version \(number). To list them: lab restore --list")
      }
      return (SourceHistory(of: found.week, in: course, store: store), found)
    }
    // These are known even if their folder is gone.
    let tested = try store.places().map(\.week)
    let suite = version.flatMap(Lab.topics.suite(withStage:))
    let stage = try suite?.stage(named: String((version ?? "").prefix { $0 != "." })).id
    let week = try suite?.week ?? week(in: course, tested: tested)
    return (
      SourceHistory(of: week, in: course, store: store),
      try store.lastPassingVersion(week: week, stage: stage)
    )
  }

  static func require(_ version: SourceVersion?, of week: String) throws -> SourceVersion {
    guard let version else {
      Screen.note("No such pass is stored yet. To list the versions: lab restore \(week) --list")
      if Membership(of: try Lab.context.openCourse()) != nil {
        Screen.note("To fetch code that you sent: lab restore --receipt NUMBER")
      }
      throw ExitCodes.nothingRun
    }
    return version
  }

  private func week(in course: Course, tested: [String]) throws -> String {
    if let version {
      let name = version.trimmingCharacters(in: ["/"])
      return try tested.contains(name) ? name : Lab.context.suite(in: course, named: version).week
    }
    let here = try Lab.context.project(in: course, named: nil) ?? Lab.context.currentWeek(in: course)
    return try here?.week ?? tested.first ?? Lab.context.suite(in: course, named: nil).week
  }
}
