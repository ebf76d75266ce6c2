import Foundation
import Languages

/// Recognizes the folders that tools create beside a student's code: caches and virtual environments.
package enum GeneratedFolders {
  /// The folders that are known by their name alone.
  static let names: Set<String> = Set(ProgrammingLanguages.all.flatMap(\.layout.generatedFolders))

  /// A virtual environment can have any name, but it has one of these entries.
  private static let markers: Set<String> = ["pyvenv.cfg", "conda-meta"]
  /// Only these parts of it are skipped, because it may have been created in the week's folder itself.
  private static let environmentParts: Set<String> = [
    "bin", "conda-meta", "DLLs", "etc", "include", "Include", "lib", "Lib", "lib64", "Library", "Scripts",
    "share",
  ]

  /// The folder that an entry shows to be a virtual environment, if it does.
  static func environment(markedBy name: EntryName) -> ArraySlice<String>? {
    name.parts.firstIndex(where: markers.contains).map { name.parts[..<$0] }
  }

  /// The part of one of these virtual environments that an entry is in, if any.
  static func part(containing name: EntryName, of environments: Set<ArraySlice<String>>) -> String? {
    // The name's length is not checked yet, and each lookup hashes all folders above.
    name.parts.prefix(EntryName.mostParts).enumerated().first {
      environmentParts.contains($1) && environments.contains(name.parts[..<$0])
    }?.element
  }

  /// Whether a folder on disk was generated.
  package static func contains(_ folder: URL) -> Bool {
    let (name, parent) = (folder.lastPathComponent, folder.deletingLastPathComponent().path)
    return names.contains(name)
      || (environmentParts.contains(name)
        && markers.contains { FileManager.default.fileExists(atPath: parent + "/" + $0) })
  }
}
