import ArgumentParser
import CourseFolder
import Curriculum
import Distribution
import Exercises
import Foundation
import Intake
import Languages
import Platform
import Settings
import TerminalOutput

struct PackageCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "package",
    abstract: "Write the archive or wheel that students install lab from, or the course's web site.",
    discussion: """
      The archive contains lab, its libraries, the starter code, the manual, shell completions, licence \
      notices and the public part of course.yaml. It contains no solutions, mutants, variants or private \
      scenarios. Its SHA-256 checksum is written next to it. \
      See: lab read install
      """)

  @Option(
    help: ArgumentHelp(
      "The archive: a .tar.gz or .tar.xz file. By default, lab.tar.gz. With --wheel, a folder.",
      valueName: "file"),
    completion: .file())
  var output: String?
  @Flag(help: "Write a Python wheel instead, which students install with uv, pipx or pip.") var wheel: Bool =
    false
  @Option(
    help: ArgumentHelp(
      "Write .devcontainer/ into this course folder instead. With --binaries, it is for both processors.",
      valueName: "folder"), completion: .directory)
  var devcontainer: String?
  @OptionGroup var release: BinariesOption

  @Option(
    help: ArgumentHelp(
      "The course's settings. By default, course.yaml in this folder, if it exists.", valueName: "file"),
    completion: .file())
  var settings: String?
  @Flag(help: "Write no archive, and print the settings that students would get.") var printSettings: Bool =
    false
  @Option(
    help: ArgumentHelp(
      "Write catch-up code instead: a topic's solution up to this stage. See: lab read teaching",
      valueName: "stage"))
  var solutionThrough: String?
  @Flag(help: "With --solution-through: even if these stages are not due yet.") var early: Bool = false
  @Flag(
    help: "Write lab-instructor.tar.gz instead, which also has the solutions. It is for teaching staff only.")
  var instructor: Bool = false
  @Option(
    help: ArgumentHelp(
      "Write the handouts, diagrams and student manual as a static web site instead. Readers choose a language and a programming language, unless options select them.",
      valueName: "folder"), completion: .directory)
  var site: String?
  @Option(help: "With --site or --server: the language of the handouts, en or ko.") var language: String?
  @OptionGroup var programming: LanguageOption
  @OptionGroup var shared: SharedServerOptions

  var settingsPath: String { settings ?? SettingsFile.name }

  func run() throws {
    try checkOptions()
    Lab.topics.useExercises(beside: settingsPath)
    if let site { return try writeSite(to: site) }
    if let folder = shared.server { return try writeServer(to: folder) }
    if let devcontainer { return try writeDevContainer(in: devcontainer) }
    if let solutionThrough { return try writeCatchUp(through: solutionThrough) }
    if let language = programming.language {
      throw UsageError(
        "--\(language.id) needs --solution-through, --site, --server or --devcontainer. An archive or a wheel has every language"
      )
    }
    if instructor {
      try write(InstallArchive(forInstructor: release.tree(listing: Lab.self)))
      return Screen.say("It contains the solutions, so give it to teaching staff only.")
    }
    let course = try readSettings()
    if printSettings, let course { return try Screen.write(course.publicText, to: .output) }
    if wheel { try writeWheel(with: course) } else { try write(archive(with: course)) }
    try reportSettings(course)
  }

  /// Says whether students get the course's settings.
  func reportSettings(_ course: CourseSettings?) throws {
    Screen.say(
      course == nil
        ? "There is no \(settingsPath) here, so students will see no due dates."
        : "It has the points, due dates and late policy from \(settingsPath), for lab status.")
    try reportExercises(under: course)
  }

  private func checkOptions() throws(UsageError) {
    let folders = [("--site", site), ("--server", shared.server), ("--devcontainer", devcontainer)].filter {
      $0.1 != nil
    }.map(\.0)
    let others = [
      ("--instructor", instructor), ("--solution-through", solutionThrough != nil),
      ("--print-settings", printSettings), ("--wheel", wheel),
    ]
    let modes =
      folders + others.filter(\.1).map(\.0) + (output != nil && !folders.isEmpty ? ["--output"] : [])
    guard modes.count <= 1 else { throw UsageError("\(modes[0]) cannot be combined with \(modes[1])") }
    guard language == nil || site != nil || shared.server != nil else {
      throw UsageError("--language needs --server or --site")
    }
    guard !early || solutionThrough != nil else { throw UsageError("--early needs --solution-through") }
    let writesNoProgram = site != nil || solutionThrough != nil || printSettings
    if release.binaries != nil, writesNoProgram {
      throw UsageError("--binaries cannot be combined with \(modes[0])")
    }
  }

  private func writeSite(to path: String) throws {
    let languages = try Lab.language(language).map { [$0] } ?? CourseLanguage.allCases
    let site = try CourseSite(at: path)
    let settings = try readSettings() ?? CourseSettings()
    let units = settings.units(among: handedOutSuites(under: settings))
    try requireReady(units, under: settings)
    let suites = (programming.language.map { [$0] } ?? ProgrammingLanguages.all).flatMap { code in
      units.filter { settings.accepts($0, in: code) }.map { $0.written(in: code) }
    }
    guard !suites.isEmpty else {
      let name = programming.language?.name ?? "any programming language"
      throw UsageError("\(settingsPath) accepts none of its topics in \(name), so the site would be empty")
    }
    let count = try packing(path) {
      try site.write(title: settings.course, suites: suites, languages: languages)
    }
    Screen.say("Wrote \(count) pages and their diagrams to \(path). They contain no solutions.")
    let front = (path as NSString).appendingPathComponent("index.html")
    Screen.say("Open \(front) in a browser, or copy the folder to any web server.")
  }

  /// Reads the course's settings and prints their warnings. Nil if there are none, and none are required.
  func readSettings() throws -> CourseSettings? {
    guard settings != nil || printSettings || FileManager.default.fileExists(atPath: settingsPath) else {
      return nil
    }
    let settings = try SettingsFile(reading: settingsPath, weeks: Lab.topics.suites.map(CourseWeek.init))
      .settings
    for warning in settings.warnings { Screen.warn(Text(verbatim: warning)) }
    return settings
  }

  /// The weeks that have points, in the order of their assignments.
  func assignedWeeks(of settings: CourseSettings) -> [Suite] {
    let assignments = Schedule(settings, weeks: Lab.topics.suites.map(CourseWeek.init)).assignmentsWithPoints
    return assignments.flatMap(\.parts).compactMap { part in Lab.topics.suites.first { $0.week == part.week }
    }
  }

  /// Shows progress while `write` runs.
  func packing<Result>(_ name: String, _ write: () throws -> Result) rethrows -> Result {
    let progress = ProgressLine()
    progress.begin("packing \(name)")
    defer { progress.erase() }
    return try write()
  }
}
