import ArgumentParser
import Distribution

/// The option that selects whose binaries a copy of `lab` gets.
struct BinariesOption: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "Take lab's program and libraries from this archive of the same commit, such as the other processor's.",
      valueName: "file"), completion: .file())
  var binaries: String?

  /// The files of such a copy, with completions for the commands that `listing` has.
  func tree(listing: any ParsableCommand.Type) throws -> InstallTree {
    var tree = InstallTree(listing: listing)
    tree.binaries = try binaries.map(ReleaseBinaries.init(in:))
    return tree
  }
}
