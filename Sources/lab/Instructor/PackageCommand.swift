import ArgumentParser
import Distribution
import Foundation
import Platform
import Reports

struct PackageCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "package", abstract: "Write the archive that students install lab from.",
    discussion: """
      The archive contains lab, its libraries, the starter code, the manual, shell completions and licence \
      notices. It contains no solutions, mutants or variants. Its SHA-256 checksum is written next to it. \
      See: lab read install
      """)

  @Option(
    help: ArgumentHelp("The archive: a .tar.gz or .tar.xz file.", valueName: "file"), completion: .file())
  var output: String = "lab.tar.gz"

  func run() throws {
    let file = URL(fileURLWithPath: output)
    let progress = ProgressLine()
    progress.begin("packing \(output)")
    defer { progress.erase() }
    let bytes = try StudentArchive(Lab.installTree).write(to: file)
    progress.erase()
    Screen.say("Wrote \(output) (\(String(format: "%.1f", Double(bytes) / 1e6)) MB) and \(output).sha256")
    Screen.say("Students run: tar -xf \(file.lastPathComponent.asShellWord) && lab/bin/lab install")
  }
}
