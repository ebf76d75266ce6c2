import ArgumentParser
import Distribution
import Foundation
import Platform
import TerminalOutput

struct InstallCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "install", abstract: "Copy this lab to ~/.local, or upgrade the one that is there.",
    discussion: "Afterwards you can delete the unpacked archive or the checkout. See: lab read install")

  @Option(
    help: ArgumentHelp("Install into this folder's bin, lib and share instead.", valueName: "folder"),
    completion: .directory)
  var prefix: String?

  func validate() throws {
    if prefix == "" { throw ValidationError("--prefix needs a folder") }
  }

  func run() throws {
    // A shell does not expand the tilde in --prefix=~/tools.
    let named = prefix.map { $0.hasPrefix("~/") ? InstallLayout.home.path + $0.dropFirst() : $0 }
    let folder = named.map { URL(fileURLWithPath: $0) } ?? InstallLayout.home.appendingPathComponent(".local")
    for line in try Installer(InstallTree(listing: Lab.listing), prefix: folder.standardizedFileURL).run() {
      Screen.say(verbatim: line)
    }
  }
}

extension InstallTree {
  /// This program's files, with completion scripts for the commands that `listing` has.
  init(listing: any ParsableCommand.Type) {
    self.init(
      completions: Dictionary(
        uniqueKeysWithValues: CompletionShell.allCases.map {
          ($0.rawValue, listing.completionScript(for: $0))
        }))
  }
}
