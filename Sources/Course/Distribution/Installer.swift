import Builds
import Foundation
import Platform

/// Installs the running `lab` under a prefix, or replaces an earlier installation there.
package struct Installer {
  private let tree: InstallTree
  private let layout: InstallLayout

  /// Creates an installer for a prefix, which need not exist.
  package init(_ tree: InstallTree, prefix: URL) {
    self.tree = tree
    layout = InstallLayout(prefix: prefix)
  }

  /// Installs, and returns the lines that tell the user what is where.
  ///
  /// The new files are complete before the first old one is replaced.
  package func run() throws -> [String] {
    let files = FileManager.default
    let solutions = (try? SolutionCourse.repository()).map(InstructorFiles.init)
    try checkPrefix(outside: solutions)
    let staged = InstallLayout(prefix: layout.prefix.appendingPathComponent(".lab-install"))
    do { try files.makeEmptyFolder(at: staged.prefix) } catch {
      throw UsageError("cannot write in \(layout.prefix.path). Name a folder of your own with --prefix.")
    }
    defer { try? files.removeItem(at: staged.prefix) }
    try tree.write(to: staged)
    var moves = Array(zip(InstallTree.parts(of: staged), InstallTree.parts(of: layout)))
    if let solutions {
      try solutions.copy(to: staged)
      moves.insert((staged.instructorFiles, layout.instructorFiles), at: 0)
    }
    for (new, old) in moves where files.fileExists(atPath: new.path) {
      try files.createDirectory(at: old.deletingLastPathComponent(), withIntermediateDirectories: true)
      try? files.removeItem(at: old)
      try files.moveItem(at: new, to: old)
    }
    return report(hasSolutions: solutions != nil)
  }

  private func checkPrefix(outside solutions: InstructorFiles?) throws {
    func exists(_ file: URL) -> Bool { FileManager.default.fileExists(atPath: file.path) }
    let isOurs =
      exists(layout.courseFiles.appendingPathComponent("LabKit/Package.swift")) || exists(layout.notices)
    if !isOurs, let other = [layout.program, layout.libraries, layout.courseFiles].first(where: exists) {
      throw UsageError(
        "\(other.path) exists, and is not part of an installed lab. Move it away, or name another --prefix.")
    }
    let prefix = layout.prefix.resolvingSymlinksInPath().path + "/"
    for part in solutions?.parts ?? []
    where prefix.hasPrefix(part.resolvingSymlinksInPath().path + "/") {
      throw UsageError("--prefix cannot be inside \(part.path), which is copied into it")
    }
  }

  private func report(hasSolutions: Bool) -> [String] {
    var lines = ["Installed \(layout.program.path)"]
    if hasSolutions {
      lines.append("The solutions are in \(layout.instructorFiles.path), which only you can read.")
    }
    if Tool.find("lab")?.resolvingSymlinksInPath() != layout.program.resolvingSymlinksInPath() {
      let folder = layout.program.deletingLastPathComponent().path
      lines.append(
        "Put it on your PATH, also in your shell's profile: export PATH=\(folder.asShellWord):$PATH")
    }
    return lines
  }
}
