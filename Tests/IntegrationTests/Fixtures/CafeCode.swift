import Curriculum
import Foundation
import Languages
import TestSupport
import Testing
import Weeks

/// Week 0's module in Swift, for tests that need a compiled submission and are not about its week.
enum CafeCode {
  static let suite: Curriculum.Suite = Week.week0.suite
  private static let module: String = "Sources/Cafe"

  /// The starter's files, by their paths in the week.
  static func starter() throws -> [String: Data] { try files(in: "Labs") }

  /// The solution's files, with replacements in the server.
  static func solution(replacing edits: KeyValuePairs<String, String> = [:]) throws -> [String: Data] {
    var files = try files(in: "Solutions")
    let path = module + "/Server.swift"
    var server = String(decoding: try #require(files[path]), as: UTF8.self)
    for (old, new) in edits {
      try #require(server.contains(old))
      server = server.replacing(old, with: new)
    }
    files[path] = Data(server.utf8)
    return files
  }

  /// A solution that fails 0A.echo.
  static func wrongEcho() throws -> [String: Data] { try solution(replacing: ["text: text": "text: \"\""]) }

  /// A solution with a syntax error in `Addition.swift`.
  static func broken() throws -> [String: Data] {
    try solution().merging([module + "/Addition.swift": Data("let broken = (".utf8)]) { $1 }
  }

  /// Writes files into a week's or a submission's folder.
  static func write(_ files: [String: Data], to folder: URL) throws {
    try FileManager.default.createDirectory(
      at: folder.appendingPathComponent(module), withIntermediateDirectories: true)
    for (path, content) in files { try content.write(to: folder.appendingPathComponent(path)) }
  }

  /// A new course folder whose week 0 has these files.
  static func course(with files: [String: Data]) throws -> URL {
    let course = try Scratch.folder()
    try #require(try LabProcess.run("start", suite.week, in: course).status == 0)
    try write(files, to: course.appendingPathComponent(suite.week))
    return course
  }

  private static func files(in parent: String) throws -> [String: Data] {
    let folder = LabProcess.repository.appendingPathComponent("\(parent)/\(suite.folder)/\(module)")
    return try Dictionary(
      uniqueKeysWithValues: SourceFiles.all(in: folder).map {
        ("\(module)/\($0)", try Data(contentsOf: folder.appendingPathComponent($0)))
      })
  }
}
