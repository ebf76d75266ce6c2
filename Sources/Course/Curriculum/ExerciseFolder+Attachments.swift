import Foundation
import Languages
import Platform

/// The helper modules and data files of an exercise's checks. A file's place decides who gets it.
extension ExerciseFolder {
  /// The folder of the data files that students get.
  package static let dataFolder: String = "data"
  /// The folder of the data files and helper modules that only the private checks can use.
  package static let privateFolder: String = "private"

  /// Every command reads the data files.
  private static let maxDataBytes: Int = 4 << 20
  private static let moduleSuffix: String = CheckProgram.language.layout.sourceSuffix

  /// The paths of the private checks, and of their modules and data files.
  package var privatePaths: [String] { checkFiles.keys.filter(Self.isPrivate).sorted() }

  /// The paths of the data files that students get.
  package var publicDataPaths: [String] { dataFiles.keys.filter { !Self.isPrivate($0) }.sorted() }

  /// The paths of the helper modules that students get.
  package var publicModulePaths: [String] {
    sources.keys.filter { !$0.contains("/") && !Self.mainModules.contains($0) }.sorted()
  }

  private static var mainModules: [String] {
    [CheckProgram.mainFile, CheckProgram.providedFile, CheckProgram.privateFile]
  }

  /// Whether a path is that of the private checks, or is in their folder.
  package static func isPrivate(_ path: String) -> Bool {
    path == CheckProgram.privateFile || path.hasPrefix(privateFolder + "/")
  }

  /// Whether a path is that of an author's note or draft: its name or one of its folders begins with "_".
  package static func isDraft(_ path: String) -> Bool {
    path.split(separator: "/").contains { $0.hasPrefix("_") }
  }

  /// Reads the modules beside the checks, and the two folders.
  mutating func readAttachments() throws {
    let modules = try FileManager.default.contentsOfDirectory(atPath: url.path).filter { name in
      name.hasSuffix(Self.moduleSuffix) && !name.hasPrefix(".") && !Self.mainModules.contains(name)
    }
    for path in modules where !Self.isDraft(path) { try readModule(at: path) }
    for path in try paths(in: Self.dataFolder) { try readData(at: path) }
    for path in try paths(in: Self.privateFolder) {
      let isModule = path.hasSuffix(Self.moduleSuffix) && path.parentPath == Self.privateFolder
      if isModule { try readModule(at: path) } else { try readData(at: path) }
    }
  }

  private func paths(in folder: String) throws -> [String] {
    try SourceFiles.all(in: url.appendingPathComponent(folder)).map { folder + "/" + $0 }.filter {
      !Self.isDraft($0) && !Self.isEditorBackup($0)
    }
  }

  private mutating func readModule(at path: String) throws {
    sources[path] = try FileText.withUnixLineEnds(of: url.appendingPathComponent(path))
  }

  private mutating func readData(at path: String) throws {
    let file = url.appendingPathComponent(path)
    let size = try FileStatus(atPath: file.path).size
    guard dataFiles.values.map(\.contents.count).reduce(size, +) <= Self.maxDataBytes else {
      throw UsageError(
        "\(file.path.pathFromCurrentFolder): the data files of the checks may have at most \(Self.maxDataBytes >> 20) MiB in all"
      )
    }
    let contents = try Data(contentsOf: file)
    dataFiles[path] = DataFile(contents: contents, digest: SHA256.hexadecimal(contents))
  }

  /// A starter is often made from the solution, which its backup then still has.
  package static func isEditorBackup(_ path: String) -> Bool {
    ["~", "#", ".bak", ".orig", ".rej"].contains(where: path.hasSuffix)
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
