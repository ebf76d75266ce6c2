import Foundation
import LabKit
import Platform

/// Compiled programs that all course folders and processes of a test run share, by the digest of their sources.
///
/// Only the project's tests use it: a cached program's debug information names the folder in which it was first built.
struct ProgramCache {
  /// The cache in the folder that `LAB_PROGRAM_CACHE` names, if it names one.
  static var current: ProgramCache? {
    path(in: "LAB_PROGRAM_CACHE").map { ProgramCache(folder: URL(fileURLWithPath: $0)) }
  }

  let folder: URL

  /// Returns the job's program from the cache, or else compiles and stores it. Other builds of the same sources wait.
  func program(for job: BuildJob, in language: any ProgrammingLanguage, compile: () throws -> BuiltProgram)
    throws -> BuiltProgram
  {
    let name = try Self.name(for: job, in: language)
    let program = folder.appendingPathComponent(name)
    // It is written last, so that an interrupted copy does not count.
    let usesFile = folder.appendingPathComponent(name + ".json")
    return try FileLock.holding(program.path + ".lock") {
      if let uses = try? JSONDecoder().decode([ForbiddenUse].self, from: Data(contentsOf: usesFile)) {
        Self.record(.reused, job)
        return BuiltProgram(path: program.path, forbiddenUses: uses)
      }
      let built = try compile()
      // After an edit during the build, it is not known which version was compiled.
      guard try Self.name(for: job, in: language) == name else { return built }
      try FileManager.default.copyProgram(at: URL(fileURLWithPath: built.path), to: program)
      try JSONEncoder(texts: .templates).encode(built.forbiddenUses).write(to: usesFile, options: .atomic)
      return built
    }
  }

  /// Returns the file with this name. The first process that asks for it calls `write`, and the others wait.
  func file(named name: String, write: (URL) throws -> Void) throws -> URL {
    let file = folder.appendingPathComponent(name)
    try FileLock.holding(file.path + ".lock") {
      guard !FileManager.default.fileExists(atPath: file.path) else { return }
      let draft = file.appendingPathExtension("partial")
      try write(draft)
      try FileSystem.rename(draft.path, to: file.path)
    }
    return file
  }

  /// Differs with everything that the compiler reads.
  private static func name(for job: BuildJob, in language: any ProgrammingLanguage) throws -> String {
    let sources = try job.sourceDigests().filter { $0.key.hasPrefix(language.layout.sourceFolder) }
    let inputs =
      try [language.tools().identity, "\(SourceFiles.digest(in: language.library(in: job.course)))"]
      + [job.suite.week, "\(job.isConfined)"] + job.suite.modules + sources.map { "\($0) \($1)" }.sorted()
    let digest = String(stableHash(inputs.joined(separator: "\n")), radix: 16)
    return "\(job.suite.product)-\(job.configuration.rawValue)-\(digest)"
  }

  /// How a build got its program.
  enum Origin: String { case compiled, reused }

  /// Appends a line to the file that `LAB_PROGRAM_LOG` names, from which the tests' summary counts the programs.
  static func record(_ origin: Origin, _ job: BuildJob) {
    guard let file = path(in: "LAB_PROGRAM_LOG") else { return }
    FileLock.holding(file + ".lock") {
      let earlier = FileManager.default.contents(atPath: file) ?? Data()
      let line = "\(origin.rawValue) \(job.suite.week) \(job.configuration.rawValue)\n"
      try? (earlier + Data(line.utf8)).write(to: URL(fileURLWithPath: file))
    }
  }

  private static func path(in variable: String) -> String? {
    ProcessInfo.processInfo.environment[variable].flatMap { $0.isEmpty ? nil : $0 }
  }
}
