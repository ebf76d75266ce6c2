import CourseFolder
import Foundation
import Languages
import Platform

/// The one file that students receive: `lab` with its libraries and the course files, and no solutions.
package struct StudentArchive {
  /// The folder that the archive unpacks to.
  static let folderName = "lab"

  private let tree: InstallTree

  /// Creates an archive of what a tree writes.
  package init(_ tree: InstallTree) { self.tree = tree }

  /// The file beside an archive that `sha256sum --check` reads.
  package static func checksumFile(of archive: URL) -> URL { URL(fileURLWithPath: archive.path + ".sha256") }

  /// Writes the archive and its checksum file, and returns the archive's size in bytes.
  ///
  /// An earlier archive is replaced only by a complete one.
  @discardableResult package func write(to output: URL) throws -> Int {
    try check(output)
    let files = FileManager.default
    let work = files.temporaryDirectory.appendingPathComponent("lab-package-\(UUID())")
    let partial = output.deletingLastPathComponent().appendingPathComponent(
      ".\(output.lastPathComponent).partial")
    defer { for file in [work, partial] { try? files.removeItem(at: file) } }
    let layout = InstallLayout(prefix: work.appendingPathComponent(Self.folderName))
    try tree.write(to: layout)
    // An installation can link it later, but a student may have no toolchain.
    try EngineLibrary.write(to: layout.libraries)
    try strip(layout)
    try DevContainer.writeDefinition(to: layout.prefix.appendingPathComponent("devcontainer"))
    try writeInstallPages(to: layout)
    try Tool.output(of: [
      "tar", "--create", output.pathExtension == "xz" ? "--xz" : "--gzip", "--sort=name", "--owner=0",
      "--group=0",
      "--numeric-owner", "--mode=u+rwX,go=rX", "--file", partial.path, "--directory", work.path,
      Self.folderName,
    ])
    // The line begins with a backslash if the name in it is escaped.
    let checksum = try Tool.output(of: ["sha256sum", partial.path]).drop { $0 == "\\" }.prefix(64)
    try FileSystem.rename(partial.path, to: output.path)
    try Data("\(checksum)  \(output.lastPathComponent)\n".utf8).write(
      to: Self.checksumFile(of: output), options: .atomic)
    return try FileStatus(atPath: output.path).size
  }

  private func check(_ output: URL) throws {
    guard [".tar.gz", ".tgz", ".tar.xz"].contains(where: output.lastPathComponent.hasSuffix) else {
      throw UsageError("--output: the name must end in .tar.gz, .tgz or .tar.xz, as in lab.tar.gz")
    }
    let folder = output.deletingLastPathComponent().path
    guard FileSystem.isWritable(folder + "/.") else {
      throw UsageError("--output: \(folder) is not a folder that you can write in")
    }
    guard !FileManager.default.fileExists(atPath: output.path + "/.") else {
      throw UsageError("--output: \(output.path) is a folder. Name a file, such as lab.tar.gz")
    }
  }

  /// Copies the installation page to the top folder in each language, with links that lead into the manual.
  private func writeInstallPages(to layout: InstallLayout) throws {
    let manual = layout.courseFiles.appendingPathComponent("Manual")
    let path = manual.pathComponents.dropFirst(layout.prefix.pathComponents.count).joined(separator: "/")
    for language in CourseLanguage.allCases {
      let page = manual.appendingPathComponent(language.fileName("install"))
      let text = try String(contentsOf: page, encoding: .utf8)
        .replacing(/\]\(([\w.-]+\.md)/) { "](\(path)/\($0.output.1)" }
      try Data(text.utf8).write(to: layout.prefix.appendingPathComponent(language.fileName("INSTALL")))
    }
  }

  /// Removes the symbols, which only a debugger of `lab` itself would use.
  private func strip(_ layout: InstallLayout) throws {
    func files(in folder: URL, ending suffix: String) throws -> [String] {
      try FileManager.default.contentsOfDirectory(atPath: folder.path).filter { $0.hasSuffix(suffix) }
        .map { "\(folder.path)/\($0)" }
    }
    let toolchains = try Toolchain.current().root.appendingPathComponent("bin/llvm-objcopy").path
    let objcopy = FileManager.default.isExecutableFile(atPath: toolchains) ? toolchains : "objcopy"
    for object in try files(in: layout.compiledLabKit, ending: ".o") {
      try Tool.output(of: [objcopy, "--strip-debug", object])
    }
    for file in try [layout.program.path] + files(in: layout.libraries, ending: ".so") {
      try Tool.output(of: [objcopy, "--strip-all", file])
    }
  }
}
