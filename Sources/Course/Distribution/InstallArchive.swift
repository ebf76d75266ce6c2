import Builds
import CourseFolder
import Foundation
import Languages
import Platform

/// The one file that `lab` is installed from: the program with its libraries and the course files. Only the instructor's has the solutions.
package struct InstallArchive {
  /// The folder that the student archive unpacks to.
  static let folderName = "lab"

  /// What it contains.
  package let tree: InstallTree
  private var container: ContainerDefinition.Contents = ContainerDefinition.Contents(
    for: ProgrammingLanguages.all)
  private var solutions: InstructorFiles?

  /// Creates the student archive of what a tree writes. `container` is for its default dev container.
  package init(_ tree: InstallTree, container: ContainerDefinition.Contents) {
    self.tree = tree
    self.container = container
  }

  /// Creates the instructor's archive. Throws if this `lab` has no solutions.
  package init(forInstructor tree: InstallTree) throws {
    self.tree = tree
    solutions = try InstructorFiles(repository: SolutionCourse.repository())
  }

  /// The folder that it unpacks to. The two kinds differ, so that a student's folder never gains the solutions.
  package var topFolder: String { solutions == nil ? Self.folderName : Self.folderName + "-instructor" }

  /// The file beside an archive that `sha256sum --check` reads.
  package static func checksumFile(of archive: URL) -> URL { URL(fileURLWithPath: archive.path + ".sha256") }

  /// Writes the archive and its checksum file, and returns what a machine needs to run it.
  ///
  /// An earlier archive is replaced only by a complete one.
  @discardableResult package func write(to output: URL) throws -> SystemRequirements {
    try check(output)
    let files = FileManager.default
    let work = files.temporaryDirectory.appendingPathComponent("lab-package-\(UUID())")
    let partial = output.deletingLastPathComponent().appendingPathComponent(
      ".\(output.lastPathComponent).partial")
    defer { for file in [work, partial] { try? files.removeItem(at: file) } }
    let layout = InstallLayout(prefix: work.appendingPathComponent(topFolder))
    let requirements = try tree.writeForShipping(to: layout, isForStudents: solutions == nil)
    if solutions == nil {
      for (name, contents) in [
        "devcontainer": container, "devcontainer-python": ContainerDefinition.Contents(for: []),
      ] {
        try ContainerDefinition(contents, processors: [tree.processor]).writeMissingFiles(
          to: layout.prefix.appendingPathComponent(name))
      }
    }
    try writeInstallPages(to: layout)
    try Tool.output(of: ["chmod", "-R", "u+rwX,go=rX", layout.prefix.path])
    if let solutions {
      try solutions.copy(to: layout)
      _ = files.createFile(atPath: partial.path, contents: nil, attributes: [.posixPermissions: 0o600])
    }
    try Tool.output(of: [
      "tar", "--create", output.pathExtension == "xz" ? "--xz" : "--gzip", "--sort=name", "--owner=0",
      "--group=0", "--numeric-owner", "--file", partial.path, "--directory", work.path, topFolder,
    ])
    let checksum = SHA256.hexadecimal(try Data(contentsOf: partial))
    try FileSystem.rename(partial.path, to: output.path)
    try Data("\(checksum)  \(output.lastPathComponent)\n".utf8).write(
      to: Self.checksumFile(of: output), options: .atomic)
    return requirements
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

  /// Copies the page that explains the installation to the top folder, with links that lead into the manual.
  private func writeInstallPages(to layout: InstallLayout) throws {
    let folder = solutions == nil ? "Student" : "Instructor"
    let pages = layout.courseFiles.appendingPathComponent("Manual/\(folder)")
    let path = pages.pathComponents.dropFirst(layout.prefix.pathComponents.count).joined(separator: "/")
    for language in solutions == nil ? CourseLanguage.allCases : [.english] {
      let page = pages.appendingPathComponent(
        language.fileName(solutions == nil ? "install" : "instructor-guide"))
      let text = try String(contentsOf: page, encoding: .utf8)
        .replacing(/\]\(([\w.\/-]+\.(?:md|png))/) { "](\(path)/\($0.output.1)" }
      try Data(text.utf8).write(to: layout.prefix.appendingPathComponent(language.fileName("INSTALL")))
    }
  }
}
