import Foundation
import Languages
import Platform

/// The helper modules and data files of an exercise's checks.
///
/// A file belongs to the checks only if their code names it, so that an author's other files stay private.
extension ExerciseFolder {
  /// The folder whose files all belong to the code that names it.
  private static let dataFolder: String = "data"
  /// Every command reads the data files, and every student gets them.
  private static let maxDataBytes: Int = 4 << 20
  private static let moduleSuffix: String = CheckProgram.language.layout.sourceSuffix

  /// Reads the files that the checks name, directly or through a helper module.
  mutating func readAttachments() throws {
    let ownNames =
      Self.pageAndCodeNames + [
        CheckProgram.privateFile, Self.manifestName, module.lowercased() + Self.moduleSuffix,
      ]
    var unread = try FileManager.default.contentsOfDirectory(atPath: url.path).sorted().filter { name in
      name == Self.dataFolder || (name.contains(".") && !name.hasPrefix(".") && !ownNames.contains(name))
    }
    _ = try read(&unread, namedIn: [CheckProgram.mainFile, CheckProgram.providedFile])
    privatePaths.formUnion(try read(&unread, namedIn: [CheckProgram.privateFile]))
  }

  /// Returns the paths that it has read.
  private mutating func read(_ unread: inout [String], namedIn files: [String]) throws -> [String] {
    let code = files.compactMap { sources[$0] }.joined(separator: "\n")
    let named = unread.filter { CheckProgram.code(code, names: $0) }
    guard !named.isEmpty else { return [] }
    unread.removeAll(where: named.contains)
    let modules = named.filter { $0.hasSuffix(Self.moduleSuffix) }
    for name in modules {
      sources[name] = try DecodedText.withUnixLineEnds(of: url.appendingPathComponent(name))
    }
    let paths = try named.filter { !modules.contains($0) }.flatMap(dataPaths)
    for path in paths { try readData(at: path) }
    return try modules + paths + read(&unread, namedIn: modules)
  }

  private func dataPaths(of name: String) throws -> [String] {
    let entry = url.appendingPathComponent(name)
    guard (try? FileStatus(atPath: entry.path))?.isFolder == true else { return [name] }
    return name == Self.dataFolder ? try SourceFiles.all(in: entry).map { name + "/" + $0 } : []
  }

  private mutating func readData(at path: String) throws {
    let file = url.appendingPathComponent(path).resolvingSymlinksInPath()
    let status = try FileStatus(atPath: file.path)
    guard status.isRegularFile else { return }
    guard dataFiles.values.map(\.contents.count).reduce(status.size, +) <= Self.maxDataBytes else {
      let shownPath = url.appendingPathComponent(path).path.pathFromCurrentFolder
      throw UsageError(
        "\(shownPath): the data files of the checks may have at most \(Self.maxDataBytes >> 20) MiB in all")
    }
    let contents = try Data(contentsOf: file)
    dataFiles[path] = DataFile(contents: contents, digest: SHA256.hexadecimal(contents))
  }

  /// A folder that has the data files as they were read, and nothing else. The checks run in it.
  package func dataLocation() throws -> URL {
    let digest = Self.digest(of: dataFiles.mapValues(\.digest))
    // An autograder has no cache, and nobody edits its copy.
    guard let cache = InstallLayout.cacheFolder("checks") else { return url }
    let folder = cache.appendingPathComponent("data-" + digest)
    FileSystem.makePrivateFolder(folder.path)
    for (path, file) in dataFiles {
      let target = folder.appendingPathComponent(path)
      guard (try? Data(contentsOf: target)) != file.contents else { continue }
      try FileManager.default.createDirectory(
        at: target.deletingLastPathComponent(), withIntermediateDirectories: true)
      try file.contents.write(to: target, options: .atomic)
    }
    return folder
  }
}
