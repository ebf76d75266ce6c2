import Foundation
import LabKit
import Platform

/// The files of a week or a library, without what editors and tools add to their folder.
public enum SourceFiles {
  /// The regular files below a folder, by their paths in it, sorted; hidden and generated ones left out.
  public static func all(in folder: URL) throws -> [String] {
    let generated = Set(ProgrammingLanguages.all.flatMap(\.layout.generatedFolders))
    // Every command lists LabKit several times, and Foundation's enumerator with its resource values is much slower.
    func files(in parent: String) -> [String]? {
      guard let names = try? FileManager.default.contentsOfDirectory(atPath: parent) else { return nil }
      return names.filter { $0.utf8.first != UInt8(ascii: ".") }.flatMap { name -> [String] in
        guard let status = try? FileStatus(atPath: parent + "/" + name) else { return [] }
        guard status.isFolder else { return status.isRegularFile ? [name] : [] }
        return generated.contains(name) ? [] : files(in: parent + "/" + name)?.map { name + "/" + $0 } ?? []
      }
    }
    if let paths = files(in: folder.path) { return paths.sorted() }
    guard (try? FileStatus(atPath: folder.path))?.isFolder == true else { return [] }
    throw LabError(translatable: "cannot read the folder \(folder.path)")
  }

  /// A digest of the names and contents of all regular files below a folder, hidden ones left out.
  public static func digest(in folder: URL) throws -> UInt64 {
    try all(in: folder).reduce(UInt64(0)) { digest, path in
      // Data's iterator is much slower than the buffer's.
      let content = try Data(contentsOf: folder.appendingPathComponent(path)).withUnsafeBytes {
        stableHash($0)
      }
      return Mixing.combine(Mixing.combine(digest, stableHash(path)), content)
    }
  }
}
