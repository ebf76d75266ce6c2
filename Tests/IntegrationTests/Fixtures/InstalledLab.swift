import Foundation
import TestSupport
import Testing

/// Copies of `lab` that know nothing of the checkout, made once for all tests.
enum InstalledLab {
  /// They compile their own programs, because that shows that their LabKit is complete.
  private static let environment: [String: String] = LabProcess.withoutProgramCache.merging([
    "XDG_CACHE_HOME": Fixture.root.appendingPathComponent("installed-cache").path
  ]) { $1 }

  /// An instructor's prefix, with a space in its path.
  static func instructor() throws -> URL {
    try Fixture.folder(named: "my tools") { prefix in
      let said = try LabProcess.run("install", "--prefix", prefix.path, in: LabProcess.repository)
      try #require(said.status == 0, "\(said.errors)")
    }
  }

  /// The student archive, made by the instructor's copy.
  static func archive() throws -> URL {
    try Fixture.folder(named: "archive") { folder in
      let said = try run(["package", "--output", "lab.tar.gz"], with: instructor(), in: folder)
      try #require(said.status == 0, "\(said.errors)")
    }.appendingPathComponent("lab.tar.gz")
  }

  /// The unpacked student archive.
  static func student() throws -> URL {
    try Fixture.folder(named: "student") { folder in
      try #require(try shell("tar -xf '\(archive().path)'", in: folder).status == 0)
    }.appendingPathComponent("lab")
  }

  static func run(
    _ arguments: [String], with prefix: URL, in directory: URL, environment: [String: String] = [:]
  ) throws -> LabProcess.Result {
    try LabProcess(
      arguments, in: directory,
      environment: Self.environment.merging(environment) { $1 },
      executable: prefix.appendingPathComponent("bin/lab")
    ).wait()
  }

  /// Runs a line as a user types it, with a prefix's `lab` on the PATH.
  static func shell(_ line: String, with prefix: URL? = nil, in directory: URL) throws -> LabProcess.Result {
    let path = [prefix.map { $0.path + "/bin" }, ProcessInfo.processInfo.environment["PATH"]].compactMap(
      \.self)
    return try LabProcess.shell(
      line, in: directory,
      environment: environment.merging(["PATH": path.joined(separator: ":")]) { $1 })
  }
}
