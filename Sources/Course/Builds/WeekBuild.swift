import CourseFolder
import Curriculum
import Foundation
import LabKit
import Languages
import Platform
import Runner

/// Builds a week, and keeps what it built under a name made from the sources.
public struct WeekBuild: Sendable {
  public typealias Configuration = BuildConfiguration

  public let course: Course
  public let suite: Suite
  public let configuration: Configuration
  /// Asked while the compiler runs; if it is true, the build fails.
  var isCancelled: (@Sendable () -> Bool)?

  public init(_ suite: Suite, in course: Course, _ configuration: Configuration = .debug) {
    self.suite = course.asStarted(suite)
    self.course = course
    self.configuration = self.suite.language.hasOptimisedBuild ? configuration : .debug
  }

  private var language: any ProgrammingLanguage { suite.language }

  /// A digest of the week's sources, of LabKit's, and of which toolchain builds them.
  public func sourceDigest() throws -> String { try digest(of: sourceDigests()) }

  private func digest(of sources: [String: UInt64]) throws -> String {
    try language.prepare(course)
    var digest = try SourceFiles.digest(in: language.library(in: course))
    for (path, content) in sources.sorted(by: { $0.key < $1.key }) {
      digest = Mixing.combine(Mixing.combine(digest, stableHash(path)), content)
    }
    digest = Mixing.combine(digest, stableHash(try language.tools().identity))
    return String(digest, radix: 16)
  }

  /// The digest of each source file as the grader would build it, by its path in the week's package.
  func sourceDigests() throws -> [String: UInt64] {
    let week = course.folder(of: suite)
    guard FileManager.default.fileExists(atPath: week.path) else {
      throw LabError(
        translatable: "\(suite.week)/ is not in \(course.folder.path). Type: lab start \(suite.week)")
    }
    var digests: [String: UInt64] = [:]
    let layout = language.layout
    for path in try SourceFiles.all(in: week)
    where layout.isSource(path) || layout.contractFolder.map(path.hasPrefix) == true {
      digests[path] = stableHash(try Data(contentsOf: week.appendingPathComponent(path)))
    }
    guard course.replacesFixedFiles, !suite.isProject else { return digests }
    // The grader drops a file that the student has added to the entry point's folder.
    let fixed = try suite.fixedFiles()
    return digests.filter { !layout.isProvided($0.key, in: suite) || fixed[$0.key] != nil }
      .merging(fixed.mapValues { stableHash($0) }) { $1 }
  }

  /// Writes the course's versions of edited fixed files, which the build takes in their place.
  private func writeReplacements(into products: URL) throws {
    let folder = products.appendingPathComponent(BuildJob.replacementsFolder)
    try? FileManager.default.removeItem(at: folder)
    for (path, content) in try course.replacements(in: suite) {
      try Course.writeWhole(content, to: folder.appendingPathComponent(path))
    }
  }

  /// The built program's path. Builds only if these sources were not built before; one build at a time.
  ///
  /// Sources that change while they are built are built again.
  ///
  /// - Throws: A `BuildFailure` if the code does not build.
  public func build(waiting: () -> Void = {}) throws -> String {
    try buildWithDigest(waiting: waiting).program
  }

  /// Builds the program, and returns a runner for it.
  public func runner(seed: UInt64, mode: RunMode = .verification(), waiting: () -> Void = {}) throws
    -> SuiteRunner
  {
    SuiteRunner(program: try build(waiting: waiting), baseSeed: seed, mode: mode)
  }

  /// The program, with the digest of the sources that were built.
  func buildWithDigest(waiting: () -> Void) throws -> (program: String, digest: String) {
    for _ in 0..<5 {
      let digest = try sourceDigest()
      if let program = try buildOnce(digest: digest, waiting: waiting) { return (program, digest) }
    }
    throw LabError(
      translatable:
        "\(suite.week)/ keeps changing during the build. Save your files, and run the command again.")
  }

  /// Runs one of the week's visible tests. The file gets what the test does with its last cluster.
  package func runVisibleTest(_ name: String, recordingTo file: URL? = nil) throws -> VisibleTestResult {
    try language.runVisibleTest(name, of: suite, in: course, program: { try build() }, recordingTo: file)
  }

  /// The small changes that can be made to the week's sources.
  package func mutations() throws -> [Mutation] {
    try language.prepare(course)
    let products = course.folder.appendingPathComponent(BuildJob.products(of: suite, configuration))
    try FileManager.default.createDirectory(at: products, withIntermediateDirectories: true)
    return try withJob(in: products, language.mutations)
  }

  private var binaries: URL { course.hidden.appendingPathComponent("bin") }

  private func binary(digest: String) -> URL {
    binaries.appendingPathComponent(
      "\(suite.week)-\(digest)-\(configuration.rawValue)" + language.layout.programSuffix)
  }

  /// The program of the sources with this digest, if it was built before.
  func cachedProgram(digest: String) -> String? {
    ProgramsInUse.take(binary(digest: digest), as: configuration.rawValue)
  }

  /// Nil if the sources no longer have this digest.
  func buildOnce(digest: String, waiting: () -> Void = {}) throws -> String? {
    let files = FileManager.default
    try files.createDirectory(at: binaries, withIntermediateDirectories: true)
    let binary = binary(digest: digest)
    if let program = cachedProgram(digest: digest) { return program }
    let lock: OpenFile
    do {
      lock = try FileLock.acquire(course.hidden.appendingPathComponent("build.lock").path, waiting: waiting)
    } catch { throw LabError(translatable: "cannot write in \(course.hidden.path): \(error)") }
    defer { lock.close() }
    if let program = cachedProgram(digest: digest) { return program }
    let products = course.folder.appendingPathComponent(BuildJob.products(of: suite, configuration))
    try files.createDirectory(at: products, withIntermediateDirectories: true)
    let digests = try sourceDigests()
    // An edit while another build went on: the program would have the name of sources that it is not made of.
    guard try self.digest(of: digests) == digest else { return nil }
    let built = try withJob(in: products, language.build)
    // An edit while the compiler ran: what was built is neither the one nor the other for certain.
    guard try sourceDigests() == digests else { return nil }
    try JSONEncoder(texts: .templates).encode(built.forbiddenUses).write(
      to: Self.usesFile(of: binary.path), options: .atomic)
    try JSONEncoder(texts: .templates).encode(built.warnings).write(
      to: Self.warningsFile(of: binary.path), options: .atomic)
    // One name for all: who was killed here has left it to the next build.
    let partial = binaries.appendingPathComponent(".partial")
    try? files.removeItem(at: partial)
    try files.copyProgram(at: URL(fileURLWithPath: built.path), to: partial)
    try? files.removeItem(at: binary)
    try files.moveItem(at: partial, to: binary)
    let program = cachedProgram(digest: digest)
    try removeOldBinaries(in: binaries, keeping: 8)
    return program
  }

  /// The compiler's diagnostics can quote any file that it may read, so it runs as student code does.
  private func withJob<Value>(in products: URL, _ work: (BuildJob) throws -> Value) throws -> Value {
    let logFile = course.hidden.appendingPathComponent("build.log")
    _ = FileManager.default.createFile(atPath: logFile.path, contents: nil)
    let log = try FileHandle(forWritingTo: logFile)
    defer { try? log.close() }
    try writeReplacements(into: products)
    let user = try StudentUser.current()
    try user?.handOver(products)
    let environment = ["PATH=/usr/bin:/bin", "HOME=\(products.path)", "TMPDIR=\(products.path)"]
    let launcher = user.map { $0.launcher + ["/usr/bin/env", "-i"] + environment } ?? []
    func run(_ words: [String]) throws -> (succeeded: Bool, output: String) {
      let start = Int(try log.offset())
      let succeeded = try Tool.run(launcher + words, printingTo: log, isCancelled: isCancelled)
      return (succeeded, String(decoding: try Data(contentsOf: logFile).dropFirst(start), as: UTF8.self))
    }
    return try work(
      BuildJob(
        suite: suite, course: course, configuration: configuration,
        place: course.folder.resolvingSymlinksInPath().path, isConfined: user != nil,
        handOver: { try user?.handOver($0) }, run: run, sourceDigests: sourceDigests))
  }

  private static func usesFile(of program: String) -> URL {
    let binary = URL(fileURLWithPath: program)
    return binary.deletingLastPathComponent().appendingPathComponent(".\(binary.lastPathComponent).uses")
  }

  /// What a built program's code uses although a node may not: clocks, files, shared state.
  public static func forbiddenUses(of program: String) -> [ForbiddenUse] {
    guard let data = try? Data(contentsOf: usesFile(of: program)) else { return [] }
    return (try? JSONDecoder().decode([ForbiddenUse].self, from: data)) ?? []
  }

  private static func warningsFile(of program: String) -> URL {
    usesFile(of: program).deletingPathExtension().appendingPathExtension("warnings")
  }

  /// A built program's warnings: forbidden uses and likely mistakes.
  public static func warnings(of program: String) -> [Text] {
    let others = try? JSONDecoder().decode([Text].self, from: Data(contentsOf: warningsFile(of: program)))
    return forbiddenUses(of: program).map(\.text) + (others ?? [])
  }

  private func removeOldBinaries(in folder: URL, keeping count: Int) throws {
    let files = try FileManager.default.contentsOfDirectory(
      at: folder, includingPropertiesForKeys: [.contentModificationDateKey], options: [.skipsHiddenFiles])
    let dated = files.map {
      (
        $0,
        (try? $0.resourceValues(forKeys: [.contentModificationDateKey]).contentModificationDate)
          ?? .distantPast
      )
    }
    for (file, _) in dated.sorted(by: { $0.1 > $1.1 }).dropFirst(count) where ProgramsInUse.remove(file) {
      try? FileManager.default.removeItem(at: Self.usesFile(of: file.path))
      try? FileManager.default.removeItem(at: Self.warningsFile(of: file.path))
    }
  }
}
