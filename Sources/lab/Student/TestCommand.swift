import ArgumentParser
import CourseFolder
import Curriculum
import Exercises
import Foundation
import Platform
import Projects
import Runner
import Shrinking
import StudentCommands
import TerminalOutput
import TestReports
import WorkshopClient

struct TestCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "test",
    abstract: "Build your code, run it under injected faults, and explain a failure.")

  @Argument(help: "Stages or scenarios, such as 1A or 1A.elect. By default, all that your course assigns.")
  var names: [String] = []
  @Option(help: "The topic or project, where it is not clear from the folder.") var week: String?
  @Option(help: "The first seed, hexadecimal. With --seeds 1, exactly this run.") var seed: String?
  @Option(help: "How many seeds each scenario runs. Slow scenarios run fewer, unless you name them.")
  var seeds: Int?
  @Option(
    name: .customLong("for"),
    help: ArgumentHelp(
      "Keep running new seeds for this long, in a release build: 90s, 10m, 2h.", valueName: "time"))
  var soak: SoakTime?
  @Option(
    help: ArgumentHelp(
      "How much to shrink the failure that is explained. The time is converted to a fixed amount of work, regardless of CPU speed; 0s skips it.",
      valueName: "time"))
  var shrinkFor: SoakTime = SoakTime(duration: .seconds(5))
  @Flag(help: "Run only a few seeds per scenario. The result is provisional, and records no points.")
  var quick = false
  @Flag(help: "Run again whenever a source file changes: first a few seeds, then all.") var watch = false
  @Flag(help: "Run every stage, even if it is not assigned or a prerequisite stage fails.") var all = false
  @Flag(help: "Give each boot of a node a process of its own, as the grader does.") var apart = false
  @Flag(help: "Show what your code prints in the first seed of each scenario.") var prints = false
  @Flag(help: "Print one JSON document on standard output; all else goes to standard error.") var json = false
  @Option(help: ArgumentHelp("Write a report in JUnit's XML.", valueName: "file")) var junit: String?

  func validate() throws {
    if let seeds, seeds < 1 {
      throw ValidationError(translating: "--seeds takes a number from 1 on, not \(seeds)")
    }
    if let soak, soak.duration == .zero {
      throw ValidationError(translating: "--for takes a time from 1s on")
    }
    if soak != nil && seeds != nil {
      throw ValidationError(translating: "--for runs seeds until the time is up: leave --seeds out")
    }
    if quick && (seeds != nil || soak != nil) {
      throw ValidationError(translating: "--quick chooses the number of seeds: leave --seeds and --for out")
    }
    if prints && soak != nil { throw ValidationError(translating: "--prints and --for do not go together") }
    if watch && soak != nil { throw ValidationError(translating: "--watch and --for do not go together") }
    if watch && (json || junit != nil) {
      throw ValidationError(translating: "--watch is interactive: leave --json and --junit out")
    }
  }

  func run() throws {
    let course = try Lab.context.openCourse()
    let named = try week ?? work(namedIn: course)
    let agenda = try Lab.context.agenda(of: course)
    let suite = try Lab.context.suite(in: course, named: named, following: agenda)
    try suite.requireRunnable()
    if named == nil, names.isEmpty, !all, agenda.isLeftOut(suite.week) {
      Screen.warn("Your course assigns no stage of \(suite.week), so these results do not count.")
    }
    course.warnIfInCopy(of: suite, from: Lab.currentFolder)
    if named == nil { try Lab.context.announceChoice(of: suite, in: course) }
    if let own = ProjectFolder.containing(Lab.currentFolder)?.lastPathComponent, own != suite.week {
      Screen.note("using \(suite.week)/, not \(own)/. A scenario of \(own)/ has the full name \(own).NAME")
    }
    guard !apart || suite.kind != .project else {
      throw UsageError("--apart: " + "a project's invariants need all nodes in one process")
    }
    // `lab test week1` is the whole week, stage by stage as ever.
    let names = names.filter {
      ![$0.lowercased(), $0.lowercased() + "/"].contains(suite.week.lowercased() + "/")
    }
    if suite.kind != .project { _ = try suite.selection(names) }
    if let junit { try checkIsWritable(junit) }
    Interrupt.catchAll()
    let screen = TestScreen(on: json ? .error : .output)
    Interrupt.beforeEnding {
      screen.progress.erase()
      Screen.note("\ninterrupted; the results of finished scenarios are saved")
      Membership(of: course)?.reportInBackground()
    }
    var run = try TestRun(of: suite, in: course, following: agenda)
    run.names = names.isEmpty && !all ? Hunt.of(course).map { [$0.stage] } ?? [] : names
    run.baseSeed = try Lab.parse(seed: seed)
    run.seeds = seeds
    run.isQuick = quick
    run.runsAll = all
    run.isApart = apart
    run.showsPrints = prints
    run.soakDuration = soak?.duration
    run.isForDocument = json || junit != nil
    run.shrinkEffort = Shrinker.Effort(nominal: shrinkFor.duration)
    if watch {
      let choosesRuns = !self.names.isEmpty || all || quick || apart || prints || seed != nil || seeds != nil
      if !choosesRuns, let entry = agenda.inProgress(in: suite.week), entry.position != nil {
        try StepRun(entry.stage, like: run).watch()
      } else {
        try Watch(run: run, screen: screen).loop()
      }
      throw Interrupt.isDeferred ? ExitCodes.interrupted : ExitCode.success
    }
    let report = try run.perform(on: screen)
    if json { try Screen.write(try report.json(), to: .output) }
    if let junit { try write(report.junit(), to: junit) }
    let code = Interrupt.isDeferred ? ExitCodes.interrupted : ExitCodes.code(for: report.outcome)
    if code != .success { throw code }
  }

  /// The week or project that the names belong to, if they say.
  private func work(namedIn course: Course) throws -> String? {
    if let project = try names.compactMap({ try Lab.context.project(in: course, named: $0) }).first {
      return project.week
    }
    // A project's scenario may be called "weekly", or like an exercise.
    let isInProject = ProjectFolder.containing(Lab.currentFolder) != nil
    guard isInProject, let name = weekAmongNames else { return weekAmongNames }
    return (try? Lab.topics.suite(name)).flatMap { $0.exercise == nil ? name : nil }
  }

  /// The week that the names on the line speak of, if they do.
  private var weekAmongNames: String? {
    names.first(where: Self.isWeek)
      ?? names.lazy.compactMap { Lab.topics.suite(withStage: $0)?.week }.first
  }

  private static func isWeek(_ name: String) -> Bool {
    name.lowercased().hasPrefix("week")
      || Lab.topics.suites.contains { [$0.week, $0.week + "/"].contains(name.lowercased()) }
  }

  private func checkIsWritable(_ path: String) throws {
    let folder = URL(fileURLWithPath: path).deletingLastPathComponent().path
    var isFolder: ObjCBool = false
    guard FileManager.default.fileExists(atPath: folder, isDirectory: &isFolder), isFolder.boolValue else {
      throw UsageError("--junit: there is no folder \(folder)")
    }
    _ = try OutputFile(path, kind: .junit, option: "--junit")
  }

  private func write(_ text: String, to path: String) throws {
    do { try Data(text.utf8).write(to: URL(fileURLWithPath: path), options: .atomic) } catch {
      throw UsageError("--junit: cannot write \(path): \(error.localizedDescription)")
    }
  }
}

/// A time as it is typed: a number and s, m or h.
struct SoakTime: ExpressibleByArgument {
  let duration: Duration
  /// As it is printed in the help.
  var defaultValueDescription: String { "\(duration.components.seconds)s" }

  init(duration: Duration) { self.duration = duration }

  init?(argument: String) {
    let seconds: [Character: Int] = ["s": 1, "m": 60, "h": 3_600]
    guard let unit = argument.last.flatMap({ seconds[$0] }), let count = Int(argument.dropLast()),
      (0...1_000_000).contains(count)
    else { return nil }
    duration = .seconds(count * unit)
  }
}
