import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform

/// Builds a week in a sandbox, whoever wrote it.
public struct SandboxedBuild: Sendable {
  /// Where the course folder is seen from inside. A build depends on its path, and this one is always the same.
  private static let place = "/course"

  public let course: Course
  public let suite: Suite
  public let configuration: WeekBuild.Configuration
  /// A build that uses more of the processors is ended.
  public var processorSeconds = 300
  /// And so is one whose processes take more memory together.
  public var residentBytes = maxResidentBytes
  /// The default of `residentBytes`.
  public static let maxResidentBytes = 6 << 30

  public init(_ suite: Suite, in course: Course, _ configuration: WeekBuild.Configuration) {
    self.suite = course.asStarted(suite)
    self.course = course
    self.configuration = configuration
  }

  /// Builds the week's program.
  ///
  /// - Throws: A `BuildFailure` if the code does not build, or not within its limits.
  public func run() throws -> BuiltProgram {
    let built = try withJob(suite.language.build)
    let program = URL(fileURLWithPath: built.path)
    // What lies there was written by nobody's friend: no link leads out.
    guard try program.resourceValues(forKeys: [.isRegularFileKey]).isRegularFile == true else {
      throw failure(["the build did not produce \(suite.product)"])
    }
    // Points are for what handlers do.
    let intruders = built.forbiddenUses.filter { $0.kind == .interposition }
    guard intruders.isEmpty else { throw failure(intruders.map(\.text)) }
    return built
  }

  /// The small changes that can be made to the week's sources. An interpreter that parses them runs in the sandbox.
  package func mutations() throws -> [Mutation] { try withJob(suite.language.mutations) }

  private var logFile: URL { course.hidden.appendingPathComponent("build.log") }

  private func failure(_ errors: [Text]) -> BuildFailure {
    BuildFailure(errors: errors, logFile: logFile.path)
  }

  private func withJob<Value>(_ work: (BuildJob) throws -> Value) throws -> Value {
    _ = FileManager.default.createFile(atPath: logFile.path, contents: nil)
    let log = try FileHandle(forWritingTo: logFile)
    defer { try? log.close() }
    try suite.language.prepare(course)
    let scratch = BuildJob.products(of: suite, configuration)
    let products = course.folder.appendingPathComponent(scratch)
    try FileManager.default.createDirectory(at: products, withIntermediateDirectories: true)
    try Sandbox.handOver(products)
    let sandbox = try Sandbox.forBuild(
      in: course.folder, seenAs: Self.place, scratch: scratch, tools: suite.language.tools().root)
    func run(_ words: [String]) throws -> (succeeded: Bool, output: String) {
      var command = SandboxedCommand(words: words, sandbox: sandbox, processorSeconds: processorSeconds)
      command.residentBytes = residentBytes
      let result = try command.run()
      try log.write(contentsOf: Data(result.text.utf8))
      switch result.end {
      case .exited(0): return (true, result.text)
      case .stalled:
        throw LabError(
          translatable:
            "the build did not finish, although it had processor time left. Is the machine overloaded?")
      case _ where Self.wasKilled(result):
        throw LabError(
          translatable: "the compiler was killed (signal 9), perhaps because the system ran out of memory")
      case .exited, .signaled: return (false, result.text)
      case .tookTooLong(let seconds):
        throw failure(["the compiler had not finished after \(seconds) s of processor time"])
      case .tookTooMuchMemory(let bytes): throw failure(["the compiler used \(bytes >> 20) MiB of memory"])
      }
    }
    return try work(
      BuildJob(
        suite: suite, course: course, configuration: configuration, place: Self.place, isConfined: true,
        handOver: Sandbox.handOver, run: run, sourceDigests: WeekBuild(suite, in: course).sourceDigests))
  }

  /// Whether the system killed the compiler or one of its tools. The driver reports that only in its output.
  private static func wasKilled(_ result: SandboxedCommand.Result) -> Bool {
    if [.signaled(Signal.kill.number), .exited(128 + Signal.kill.number)].contains(result.end) {
      return true
    }
    guard case .exited = result.end else { return false }
    return result.text.split(separator: "\n").contains {
      $0.prefixMatch(
        of:
          /(?:<unknown>:0: |clang: )?error: (?:\S+ command failed due to signal 9\b|unable to execute command: Killed)/
      ) != nil
    }
  }
}
