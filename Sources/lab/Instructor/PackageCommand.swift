import ArgumentParser
import Distribution
import Foundation
import Intake
import Languages
import Platform
import Settings
import TerminalOutput

struct PackageCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "package", abstract: "Write the archive that students install lab from.",
    discussion: """
      The archive contains lab, its libraries, the starter code, the manual, shell completions, licence \
      notices and the public part of course.yaml. It contains no solutions, mutants, variants or private \
      scenarios. Its SHA-256 checksum is written next to it. \
      See: lab read install
      """)

  @Option(
    help: ArgumentHelp("The archive: a .tar.gz or .tar.xz file. By default, lab.tar.gz.", valueName: "file"),
    completion: .file())
  var output: String?

  @Option(
    help: ArgumentHelp(
      "The course's settings. By default, course.yaml in this folder, if it exists.", valueName: "file"),
    completion: .file())
  var settings: String?
  @Flag(help: "Write no archive, and print the settings that students would get.") var printSettings: Bool =
    false
  @Option(
    help: ArgumentHelp(
      "Write catch-up code instead: a week's solution up to this stage. See: lab read teaching",
      valueName: "stage"))
  var solutionThrough: String?
  @OptionGroup var programming: LanguageOption
  @OptionGroup var shared: SharedServerOptions

  var settingsPath: String { settings ?? SettingsFile.name }

  func run() throws {
    if let folder = shared.server { return try writeServer(to: folder) }
    if let solutionThrough { return try writeCatchUp(through: solutionThrough) }
    if let language = programming.language {
      throw UsageError(
        "--\(language.id) needs --solution-through or --server. The student archive has every language")
    }
    let output = output ?? "lab.tar.gz"
    let course = try readSettings()
    if printSettings, let course { return try Screen.write(course.publicText, to: .output) }
    let file = URL(fileURLWithPath: output)
    let bytes = try packing(output) { try archive(with: course).write(to: file) }
    Screen.say("Wrote \(output) (\(String(format: "%.1f", Double(bytes) / 1e6)) MB) and \(output).sha256")
    Screen.say(
      course == nil
        ? "There is no \(settingsPath) here, so students will see no due dates."
        : "It has the points, due dates and late policy from \(settingsPath), for lab status.")
    Screen.say("Students run: tar -xf \(file.lastPathComponent.asShellWord) && lab/bin/lab install")
  }

  /// Reads the course's settings and prints their warnings. Nil if there are none, and none are required.
  func readSettings() throws -> CourseSettings? {
    guard settings != nil || printSettings || FileManager.default.fileExists(atPath: settingsPath) else {
      return nil
    }
    let settings = try SettingsFile(reading: settingsPath, weeks: Lab.suites.map(CourseWeek.init)).settings
    for warning in settings.warnings { Screen.warn(Text(verbatim: warning)) }
    return settings
  }

  /// The student archive, with the public part of the settings.
  func archive(with settings: CourseSettings?) -> StudentArchive {
    var tree = Lab.installTree
    tree.additions[SettingsFile.name] = settings?.publicText
    return StudentArchive(tree)
  }

  /// Shows progress while `write` runs.
  func packing<Result>(_ name: String, _ write: () throws -> Result) rethrows -> Result {
    let progress = ProgressLine()
    progress.begin("packing \(name)")
    defer { progress.erase() }
    return try write()
  }
}
