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

  func run() throws {
    if let solutionThrough { return try writeCatchUp(through: solutionThrough) }
    if let language = programming.language {
      throw UsageError("--\(language.id) needs --solution-through. The student archive has every language")
    }
    let output = output ?? "lab.tar.gz"
    let path = settings ?? SettingsFile.name
    var tree = Lab.installTree
    if settings != nil || printSettings || FileManager.default.fileExists(atPath: path) {
      let settings = try SettingsFile(reading: path, weeks: Lab.suites.map(CourseWeek.init)).settings
      for warning in settings.warnings { Screen.warn(Text(verbatim: warning)) }
      if printSettings { return try Screen.write(settings.publicText, to: .output) }
      tree.additions[SettingsFile.name] = settings.publicText
    }
    let file = URL(fileURLWithPath: output)
    let progress = ProgressLine()
    progress.begin("packing \(output)")
    defer { progress.erase() }
    let bytes = try StudentArchive(tree).write(to: file)
    progress.erase()
    Screen.say("Wrote \(output) (\(String(format: "%.1f", Double(bytes) / 1e6)) MB) and \(output).sha256")
    Screen.say(
      tree.additions.isEmpty
        ? "There is no \(path) here, so students will see no due dates."
        : "It has the points, due dates and late policy from \(path), for lab status.")
    Screen.say("Students run: tar -xf \(file.lastPathComponent.asShellWord) && lab/bin/lab install")
  }
}
