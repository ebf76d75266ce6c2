import ArgumentParser
import Foundation
import GradebookDatabase
import Platform
import TerminalOutput
import WorkshopServer

struct GradebookBackupCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "backup", abstract: "Write one private archive of everything that the class needs.",
    discussion: """
      lab gradebook backup class.tar.gz

      It has the gradebook, the settings, the private scenarios, and the receipts, uploads and codes of lab serve, which may \
      keep running. To restore it, stop the server and unpack it. See: lab read backups
      """)

  @OptionGroup var options: GradebookOptions
  @Argument(help: "The .tar.gz file to write. Only an earlier backup is replaced.") var file: String

  func run() throws {
    // The settings are not read, because a mistake in them must not prevent a backup.
    let gradebook = try Gradebook(reading: options.file)
    _ = try OutputFile(file, kind: .archive(containing: ClassBackup.noteName), option: "backup")
    let output = URL(fileURLWithPath: file)
    guard [".tar.gz", ".tgz"].contains(where: file.hasSuffix) else {
      throw UsageError("the name of a backup must end in .tar.gz or .tgz, as in class.tar.gz")
    }
    Interrupt.catchAll()
    let names = try ClassBackup(of: gradebook).write(to: output)
    Screen.say("Wrote \(file), which only you can read. It has:")
    for name in names { Screen.say(verbatim: "  " + Screen.harmless(name)) }
    // tar takes what precedes a colon for a host.
    let path = file.contains(":") ? output.path : file
    Screen.say("To restore it, stop lab serve, and run: tar -xf \(path.asShellWord)")
  }
}
