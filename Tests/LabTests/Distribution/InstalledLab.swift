import Foundation
import Testing

/// Copies of `lab` that know nothing of the checkout, made once for all tests.
enum InstalledLab {
  private static let folder = FileManager.default.temporaryDirectory.appendingPathComponent(
    "lab-installed-\(UUID())")

  /// An instructor's prefix, with a space in its path.
  static let instructor = Result { () throws -> URL in
    let prefix = folder.appendingPathComponent("my tools")
    let said = try LabProcess.run("install", "--prefix", prefix.path, in: LabProcess.repository)
    try #require(said.status == 0, "\(said.errors)")
    return prefix
  }

  /// The student archive, made by the instructor's copy.
  static let archive = Result { () throws -> URL in
    let said = try run(["package", "--output", "lab.tar.gz"], with: instructor.get(), in: folder)
    try #require(said.status == 0, "\(said.errors)")
    return folder.appendingPathComponent("lab.tar.gz")
  }

  /// The unpacked student archive.
  static let student = Result { () throws -> URL in
    try #require(try shell("tar -xf \(archive.get().lastPathComponent)", in: folder).status == 0)
    return folder.appendingPathComponent("lab")
  }

  static func run(
    _ arguments: [String], with prefix: URL, in directory: URL, environment: [String: String] = [:]
  ) throws -> LabProcess.Result {
    try LabProcess(
      arguments, in: directory,
      environment: environment.merging(["XDG_CACHE_HOME": folder.path]) { own, _ in own },
      executable: prefix.appendingPathComponent("bin/lab")
    ).wait()
  }

  /// Runs a line as a user types it, with a prefix's `lab` on the PATH.
  static func shell(_ line: String, with prefix: URL? = nil, in directory: URL) throws -> LabProcess.Result {
    let path = [prefix.map { $0.path + "/bin" }, ProcessInfo.processInfo.environment["PATH"]].compactMap(
      \.self)
    return try LabProcess(
      ["-c", line], in: directory,
      environment: ["PATH": path.joined(separator: ":"), "XDG_CACHE_HOME": folder.path],
      executable: URL(fileURLWithPath: "/bin/sh")
    ).wait()
  }

  static func emptyFolder() throws -> URL {
    let folder = FileManager.default.temporaryDirectory.appendingPathComponent("lab-empty-\(UUID())")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    return folder
  }

  /// Writes a shell script into a folder of its own.
  static func script(named name: String, _ body: String) throws -> URL {
    let file = try emptyFolder().appendingPathComponent("bin/\(name)")
    try FileManager.default.createDirectory(
      at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
    // Through another process, because a file that this one holds open for writing cannot be started.
    try "#!/bin/sh\n\(body)\n".write(toFile: file.path + ".txt", atomically: true, encoding: .utf8)
    try #require(
      try shell("install -m 755 \(name).txt \(name)", in: file.deletingLastPathComponent()).status == 0)
    return file
  }
}
