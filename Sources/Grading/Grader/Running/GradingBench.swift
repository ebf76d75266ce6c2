import Builds
import CourseFiles
import CourseFolder
import Curriculum
import Foundation
import LabKit
import Languages
import Platform
import Runner
import Submissions
import Synchronization

/// A folder in which submissions are built, each from a fresh copy of a build of the course's own files.
///
/// What one student wrote is never seen by another's build, and none has to build LabKit. It is for its suite's language only.
public struct GradingBench: Sendable {
  public let suite: Suite
  public let folder: URL
  public var isSandboxed = true
  /// To optimise takes six seconds more, and a submission that passes runs for twenty-five less.
  public var configuration = WeekBuild.Configuration.release

  /// - Parameter folder: made if there is none. It must lie where any user may look.
  public init(_ suite: Suite, in folder: URL) {
    self.suite = suite
    self.folder = folder
  }

  /// The bench of this user, compiler or interpreter, and course files, kept from one command to the next.
  public static func shared(for suite: Suite, isSandboxed: Bool) throws -> GradingBench {
    let builder = try suite.language.tools().identity + (StudentUser.current()?.name ?? "")
    let digest = Mixing.combine(try SourceFiles.digest(in: CourseFiles.folder()), stableHash(builder))
    let name = sharedPrefix + String(digest, radix: 16)
    var bench = GradingBench(suite, in: URL(fileURLWithPath: "/var/tmp").appendingPathComponent(name))
    bench.isSandboxed = isSandboxed
    return bench
  }

  private static let sharedPrefix = "lab-grading-\(CurrentProcess.userID)-"

  private var template: URL {
    folder.appendingPathComponent("\(suite.week)-\(suite.language.id)-\(configuration.rawValue)")
  }

  /// Builds the course's own files, unless that is done. Others that want them built wait.
  ///
  /// - Throws: A `LabError` if they do not build or start, which would otherwise cost every student the points.
  public func prepare() throws {
    let tools = try suite.language.tools()
    let isConfined = try isSandboxed || StudentUser.current() != nil
    let closed = isConfined ? SandboxRemedy.closedFolders(upTo: tools.root) : []
    if isSandboxed { try createFolder() }
    do {
      if isSandboxed { try buildTemplate() }
      // A build does not show that an interpreter or the bridge starts, and a folder may have been closed since.
      guard suite.language.isInterpreted || suite.language.base != nil || !closed.isEmpty else { return }
      try withProgram(of: GradedPackage.starter(of: suite)) {
        _ = try HostedProcess(program: $0.path, runtime: suite.language, isSandboxed: isSandboxed)
      }
    } catch {
      let remedy =
        closed.isEmpty
        ? "Check that all users can read \(tools.root.path), or use another installation. See: lab read grading"
        : "Student code runs as an unprivileged user, who cannot reach it. Run: chmod o+x "
          + closed.map(\.asShellWord).joined(separator: " ")
      let cause = (error as? ProgramTrouble)?.message ?? Text(describing: error)
      throw LabError(
        "the course's own starter does not work with \(tools.version) in \(tools.root.path): \(cause.english)\n\(remedy)"
      )
    }
  }

  /// By week and language, when `prepareSharedUnlessRecent` last prepared the bench.
  private static let preparations: Mutex<[[String]: ContinuousClock.Instant]> = Mutex([:])

  /// For a server: prepares at most once per minute, because that costs about as much as a small submission.
  static func prepareSharedUnlessRecent(for suite: Suite, isSandboxed: Bool) throws {
    let key = [suite.week, suite.language.id]
    if let last = preparations.withLock({ $0[key] }), last + .seconds(60) > .now { return }
    try shared(for: suite, isSandboxed: isSandboxed).prepare()
    preparations.withLock { $0[key] = .now }
  }

  private func createFolder() throws {
    try FileManager.default.createDirectory(
      at: folder, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o755])
    // Its name can be foretold, and what lies in it is run.
    guard Self.lastUse(ofOwn: folder) != nil else {
      throw LabError("\(folder.path) belongs to another user. Remove it, and grade again")
    }
  }

  private func buildTemplate() throws {
    try alone {
      removeLeftovers()
      removeOldBenches()
      guard !FileManager.default.fileExists(atPath: template.path) else { return }
      let draft = folder.appendingPathComponent("draft")
      try? FileManager.default.removeItem(at: draft)
      let course = try GradedPackage.write(GradedPackage.starter(of: suite), for: suite, to: draft)
      _ = try SandboxedBuild(suite, in: course, configuration).run()
      try suite.language.precompileLibrary(in: course)
      try FileManager.default.moveItem(at: draft, to: template)
    }
  }

  /// Runs the body while no other grader does so on this bench.
  private func alone<Value>(_ body: () throws -> Value) throws -> Value {
    let lock: OpenFile
    do { lock = try FileLock.acquire(folder.appendingPathComponent("lock").path) } catch {
      throw LabError("cannot write in \(folder.path): \(error)")
    }
    defer { lock.close() }
    FileSystem.touch(folder.path)
    return try body()
  }

  /// When a bench was last used, in seconds since 1970; nil where somebody else may have put something.
  private static func lastUse(ofOwn bench: URL) -> Int? {
    guard let status = try? FileStatus(atPath: bench.path), status.isOwnFolder, status.mode & 0o022 == 0
    else { return nil }
    return status.modified
  }

  /// Each version of the course's files has a bench of its own. Those that were not used for a week are removed.
  private func removeOldBenches() {
    let place = folder.deletingLastPathComponent()
    for name in (try? FileManager.default.contentsOfDirectory(atPath: place.path)) ?? []
    where name.hasPrefix(Self.sharedPrefix) {
      let bench = place.appendingPathComponent(name)
      guard let used = Self.lastUse(ofOwn: bench), used < Int(Date().timeIntervalSince1970) - 7 * 86_400
      else { continue }
      try? FileManager.default.removeItem(at: bench)
    }
  }

  /// A grader that was killed has left its copy behind.
  private func removeLeftovers() {
    for name in (try? FileManager.default.contentsOfDirectory(atPath: folder.path)) ?? [] {
      guard name.hasPrefix("job-"), let process = Int32(name.dropFirst(4).prefix { $0 != "-" }),
        !Signal.canReach(process)
      else {
        continue
      }
      try? FileManager.default.removeItem(at: folder.appendingPathComponent(name))
    }
  }

  /// Builds some sources, hands over the program, and removes what was built.
  ///
  /// - Parameter sources: Contents by path in the week's package.
  /// - Throws: A `BuildFailure` if they do not build, with the compiler's errors.
  public func withProgram<Value>(
    of sources: [String: Data], _ body: (BuiltProgram) throws -> Value
  ) throws -> Value {
    guard isSandboxed else { return try body(buildAmongAll(sources)) }
    return try withCourse(of: sources) { try body(SandboxedBuild(suite, in: $0, configuration).run()) }
  }

  /// Hands over a course folder in which some sources can be built, and removes it.
  package func withCourse<Value>(of sources: [String: Data], _ body: (Course) throws -> Value) throws -> Value
  {
    let job = folder.appendingPathComponent("job-\(CurrentProcess.id)-\(UInt32.random(in: .min ... .max))")
    defer { try? FileManager.default.removeItem(at: job) }
    try copy(template, to: job)
    return try body(GradedPackage.write(sources, for: suite, to: job))
  }

  /// Without a sandbox there is no path that is the same for all, and each build goes on from the one before.
  private func buildAmongAll(_ sources: [String: Data]) throws -> BuiltProgram {
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    // Another grader would put another student's files among these before they are built.
    return try alone {
      let course = try GradedPackage.write(
        sources, for: suite, to: folder.appendingPathComponent("without-sandbox"))
      let program = try WeekBuild(suite, in: course, configuration).build()
      var built = BuiltProgram(path: program, forbiddenUses: WeekBuild.forbiddenUses(of: program))
      built.versionNeeds = try suite.language.versionNeeds(
        ofFiles: sources.keys.sorted(), in: course.folder(of: suite))
      return built
    }
  }

  /// With times and owners, by which the build knows what it has done.
  private func copy(_ source: URL, to target: URL) throws {
    guard try Tool.run(["/bin/cp", "-a", "--reflink=auto", source.path, target.path], printingTo: nil) else {
      throw LabError("cannot copy \(source.path) to \(target.path): is the disk full?")
    }
  }
}
