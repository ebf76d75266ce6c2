import CourseFiles
import Foundation
import Languages
import Platform

/// Writes a copy of the running `lab` that needs neither its build folder nor the toolchain that built it.
package struct InstallTree {
  /// The shells' completion scripts, by shell name.
  package let completions: [String: String]

  /// Files to add to the course files, or to replace there: their text by name.
  package var additions: [String: String] = [:]

  /// Adds further files to the folder of the course files.
  package var addFiles: (URL) throws -> Void = { _ in }

  /// What takes the place of this program and its libraries, if anything does.
  package var binaries: ReleaseBinaries?

  /// The processor that the copy is for.
  package var processor: Processor { binaries?.requirements.processor ?? .current }

  /// Where each shell looks for completions, under a prefix.
  static let completionPaths: [String: String] = [
    "bash": "share/bash-completion/completions/lab", "zsh": "share/zsh/site-functions/_lab",
    "fish": "share/fish/vendor_completions.d/lab.fish",
  ]

  /// Creates a writer that installs these completion scripts too.
  package init(completions: [String: String]) { self.completions = completions }

  /// Every file or folder that `write(to:)` may create, with the executable last.
  static func parts(of layout: InstallLayout) -> [URL] {
    [layout.libraries, layout.courseFiles, layout.notices]
      + completionPaths.values.sorted().map { layout.prefix.appendingPathComponent($0) } + [layout.program]
  }

  /// Writes everything that a student needs into an empty prefix. This never includes the solutions.
  package func write(to layout: InstallLayout) throws {
    let files = FileManager.default
    for part in Self.parts(of: layout) {
      try files.createDirectory(at: part.deletingLastPathComponent(), withIntermediateDirectories: true)
    }
    try files.copySources(at: CourseFiles.folder(), to: layout.courseFiles)
    for (name, text) in additions.merging(
      [SourceCommit.fileName: SourceCommit.current], uniquingKeysWith: { $1 })
    {
      try Data(text.utf8).write(to: layout.courseFiles.appendingPathComponent(name))
    }
    try addFiles(layout.courseFiles)
    if let binaries { try binaries.copy(to: layout) } else { try writeOwnBinaries(to: layout) }
    for (shell, path) in Self.completionPaths {
      try completions[shell]?.write(
        to: layout.prefix.appendingPathComponent(path), atomically: false, encoding: .utf8)
    }
  }

  private func writeOwnBinaries(to layout: InstallLayout) throws {
    try FileManager.default.makeEmptyFolder(at: layout.compiledLabKit)
    // Installing must work without a usable compiler, so that `lab doctor` is there to say what is wrong.
    try LabKitProducts.prebuilt(of: layout.courseFiles.appendingPathComponent("LabKit"))?
      .copy(to: layout.compiledLabKit)
    try? EngineLibrary.write(to: layout.libraries)
    try writeProgram(to: layout)
    try Data(ThirdPartyNotices.text().utf8).write(to: layout.notices)
  }

  private func writeProgram(to layout: InstallLayout) throws {
    for (name, library) in BundledLibraries.files {
      try FileManager.default.copyProgram(at: library, to: layout.libraries.appendingPathComponent(name))
    }
    try write(CurrentProcess.executable, to: layout.program, findingLibrariesIn: "$ORIGIN/../lib/lab")
    guard (try? BridgeProgram.link(in: layout.libraries)) != true else { return }
    try write(
      BridgeProgram.file(), to: layout.libraries.appendingPathComponent(BridgeProgram.fileName),
      findingLibrariesIn: "$ORIGIN")
  }

  private func write(_ executable: URL, to target: URL, findingLibrariesIn path: String) throws {
    var program = try Data(contentsOf: executable)
    // A build with a static Swift runtime has no room for the path, and uses the system's SQLite.
    if !SwiftRuntime.libraries.isEmpty { try LibrarySearchPath.replace(in: &program, with: path) }
    try program.write(to: target)
    try FileManager.default.setAttributes([.posixPermissions: 0o755], ofItemAtPath: target.path)
  }
}
