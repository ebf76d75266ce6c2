import ArgumentParser
import CourseFolder
import Curriculum
import Foundation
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
      """)

  @OptionGroup var choice: VersionArgument
  @Flag(help: "List the recent and the passing versions instead.") var list: Bool = false
  @Flag(help: "With --list: list all versions.") var all: Bool = false
  @Option(
    help: ArgumentHelp(
      "Fetch the code that you sent with this receipt, which lab status shows.", valueName: "number"))
  var receipt: Int64?

  func validate() throws {
    if all, !list { throw ValidationError(translating: "--all needs --list") }
    if receipt != nil, list || choice.version != nil {
      throw ValidationError(translating: "--receipt takes no version, and no --list")
    }
  }

  func run() throws {
    if let receipt { return try restore(receipt: receipt) }
    let course = try Lab.openCourse()
    if Membership(of: course) != nil, Lab.startedSuites(in: course).isEmpty {
      Screen.note("To fetch code that you sent: lab restore --receipt NUMBER")
    }
    let (history, version) = try choice.resolve()
    guard !list else { return try HistoryScreen(history).showVersions(all: all) }
    try HistoryScreen(history).restore(VersionArgument.require(version, of: history.week))
  }
}

/// The argument that selects a stored version.
struct VersionArgument: ParsableArguments {
  @Argument(
    help: "A version's number, or a stage or week for its last pass. By default, the week that you work in.")
  var version: String?

  /// The unit's history, and the version; nil if nothing has passed there.
  func resolve() throws -> (history: SourceHistory, version: SourceVersion?) {
    let course = try Lab.openCourse()
    let store = try ProgressStore(file: course.database)
    if let number = version.flatMap({ Int64($0) }) {
      guard let found = try store.sourceVersion(number) else {
        throw UsageError("there is no version \(number). To list them: lab restore --list")
      }
      return (SourceHistory(of: found.week, in: course, store: store), found)
    }
    // These are known even if their folder is gone.
    let tested = try store.places().map(\.week)
    let suite = version.flatMap(Lab.suite(withStage:))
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
      if Membership(of: try Lab.openCourse()) != nil {
        Screen.note("To fetch code that you sent: lab restore --receipt NUMBER")
      }
      throw ExitCodes.nothingRun
    }
    return version
  }

  private func week(in course: Course, tested: [String]) throws -> String {
    if let version {
      let name = version.trimmingCharacters(in: ["/"])
      return try tested.contains(name) ? name : Lab.suite(in: course, named: version).week
    }
    let here = try Lab.project(in: course, named: nil) ?? Lab.currentWeek(in: course)
    return try here?.week ?? tested.first ?? Lab.suite(in: course, named: nil).week
  }
}
