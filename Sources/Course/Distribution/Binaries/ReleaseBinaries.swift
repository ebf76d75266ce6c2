import Foundation
import Platform
import TerminalOutput

/// The program and libraries from another archive of this commit, such as the release for the other processor.
///
/// They are unpacked into a temporary folder for the lifetime of this object, and are never run.
package final class ReleaseBinaries {
  /// What they need.
  package let requirements: SystemRequirements

  private let layout: InstallLayout

  /// Unpacks a student's or an instructor's archive. Throws unless it is of this `lab`'s commit.
  package init(in archive: String) throws {
    let files = FileManager.default
    guard FileSystem.realPath(archive).flatMap({ try? FileStatus(atPath: $0) })?.isRegularFile == true,
      files.isReadableFile(atPath: archive)
    else { throw UsageError("--binaries: \(archive) is not a file that you can read") }
    let layout = InstallLayout(
      prefix: files.temporaryDirectory.appendingPathComponent("lab-binaries-\(UUID())"))
    do { requirements = try Self.unpack(archive, to: layout) } catch {
      try? files.removeItem(at: layout.prefix)
      throw error
    }
    self.layout = layout
  }

  deinit { try? FileManager.default.removeItem(at: layout.prefix) }

  /// Copies them, and their notices, into a tree that has none.
  func copy(to target: InstallLayout) throws {
    for (part, copy) in zip(Self.parts(of: layout), Self.parts(of: target)) {
      try FileManager.default.copySources(at: part, to: copy)
    }
  }

  private static func parts(of layout: InstallLayout) -> [URL] {
    [layout.program, layout.libraries, layout.notices]
  }

  private static func unpack(_ archive: String, to layout: InstallLayout) throws -> SystemRequirements {
    let folder = layout.prefix.path
    FileSystem.makePrivateFolder(folder)
    let commitFile = layout.courseFiles.appendingPathComponent(SourceCommit.fileName)
    let members = (parts(of: layout) + [commitFile]).map { "*" + $0.path.dropFirst(folder.count) }
    let command = [
      "tar", "--extract", "--no-same-owner", "--strip-components=1", "--wildcards",
      "--no-wildcards-match-slash",
      "--file", URL(fileURLWithPath: archive).path, "--directory", folder,
    ]
    guard try Tool.run(command + members, printingTo: nil), try hasOnlyPlainFiles(folder),
      let commit = SourceCommit.recorded(in: commitFile),
      let requirements = try? SystemRequirements(of: layout)
    else {
      throw UsageError(
        "--binaries: \(archive) is damaged, or is not a .tar.gz or .tar.xz file that lab package wrote")
    }
    let own = SourceCommit.current
    guard SourceCommit.areEqual(commit, own) else {
      throw UsageError(
        "--binaries: \(archive) is of commit \(Screen.harmless(String(commit.prefix(50)))), but this lab is of \(own). Use the same release for both"
      )
    }
    if !own.allSatisfy(\.isHexDigit) {
      Screen.warn(
        "The commit is \(own), so lab cannot check that \(archive) was built from the same sources.")
    }
    return requirements
  }

  /// A link could put one of the instructor's own files into what students receive.
  private static func hasOnlyPlainFiles(_ folder: String) throws -> Bool {
    try FileManager.default.subpathsOfDirectory(atPath: folder).map {
      try FileStatus(atPath: folder + "/" + $0)
    }
    .allSatisfy { $0.isFolder || $0.isRegularFile }
  }
}
