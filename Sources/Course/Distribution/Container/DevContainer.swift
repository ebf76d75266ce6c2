import Foundation
import Localization
import Platform

/// A course folder's `.devcontainer/`: a container with `lab`, for students on macOS or Windows.
package struct DevContainer {
  private let folder: URL
  private let archives: [InstallArchive]
  private let definition: ContainerDefinition

  /// Creates a writer. Each of the `trees` is for another processor.
  package init(_ contents: ContainerDefinition.Contents, trees: [InstallTree], in course: URL) {
    folder = course.appendingPathComponent(".devcontainer")
    archives = trees.map { InstallArchive($0, container: contents) }
    definition = ContainerDefinition(contents, processors: trees.map(\.processor))
  }

  /// Writes what is missing, and returns what it did. Existing files are kept.
  package func complete() throws -> Text {
    let existing = try? FileManager.default.contentsOfDirectory(atPath: folder.path)
    try definition.writeMissingFiles(to: folder)
    let hasArchive = existing?.contains { $0.hasPrefix("lab") && $0.hasSuffix(".tar.gz") } ?? false
    if !hasArchive { try writeArchives() }
    return existing == nil
      ? ".devcontainer/ defines a container with lab. See: lab read install"
      : ".devcontainer/ already exists: its files were kept, and missing ones were added"
  }

  /// Replaces the archives, and returns the names of the other files that differ from the definition.
  ///
  /// Those may have been edited, so their new versions are written beside them as `NAME.new`.
  package func update() throws -> [String] {
    try definition.writeMissingFiles(to: folder)
    try writeArchives()
    let changed = definition.files.filter {
      FileManager.default.contents(atPath: "\(folder.path)/\($0)") != Data($1.utf8)
    }
    for (name, text) in changed {
      try Data(text.utf8).write(to: folder.appendingPathComponent(name + ".new"), options: .atomic)
    }
    return changed.keys.sorted()
  }

  private func writeArchives() throws {
    for archive in archives {
      try archive.write(
        to: folder.appendingPathComponent(definition.archiveName(for: archive.tree.processor)))
    }
  }
}
