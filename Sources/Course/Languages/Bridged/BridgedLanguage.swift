import Foundation
import Platform
import Runner

/// A language whose programs speak JSON lines, and run as children of the bridge. `lab read json-protocol` specifies that.
///
/// It takes its contracts, its pages and the tests of its steps from Python.
protocol BridgedLanguage: ProgrammingLanguage {
  /// The JSON Schema's path in a week's folder.
  var schemaPath: String { get }
  /// What its programs find in their environment.
  var environment: [String: String] { get }
}

extension BridgedLanguage {
  var base: (any ProgrammingLanguage)? { PythonLanguage() }
  var hasOptimisedBuild: Bool { false }
  var isInterpreted: Bool { false }
  var processorTimeFactor: Int { 15 }

  /// Installs the bridge, and the engine that the tests of the steps run in.
  func prepareBridge(in course: any Workspace) throws {
    try PythonLanguage().prepare(course)
    try BridgeProgram.install(in: course)
  }

  /// A program is an executable with the schema as its last line, so that it can never run with another contract's.
  func finishProgram(_ executable: Data, of job: BuildJob) throws -> BuiltProgram {
    let schema = try Data(contentsOf: job.file(at: schemaPath)).filter { $0 != UInt8(ascii: "\n") }
    let program = job.products.appendingPathComponent(job.suite.product + layout.programSuffix)
    // The build's commands can write here, and may have left a link.
    try? FileManager.default.removeItem(at: program)
    try (executable + [UInt8(ascii: "\n")] + schema).write(to: program, options: .withoutOverwriting)
    try FileManager.default.setAttributes([.posixPermissions: 0o755], ofItemAtPath: program.path)
    return BuiltProgram(path: program.path, forbiddenUses: [])
  }

  func launch(_ program: String, isSandboxed: Bool, usesRandomHashing: Bool) throws -> ProgramLaunch {
    let engine = EngineLibrary.file(for: program).deletingLastPathComponent()
    let bridge = BridgeProgram.file(besideEngine: engine)
    var variables = environment
    variables["LAB_PROGRAM"] = isSandboxed ? Sandbox.nodeProgram : program
    // Swift's runtime is beside the engine.
    variables["LD_LIBRARY_PATH"] = [variables["LD_LIBRARY_PATH"], engine.path].compactMap(\.self)
      .joined(separator: ":")
    return ProgramLaunch(
      host: .bridge([bridge.path]), environment: variables, mounts: [bridge.path, engine.path])
  }

  func runVisibleTest(
    _ name: String, of week: any WeekPackage, in course: any Workspace, program: () throws -> String,
    recordingTo file: URL?
  ) throws -> VisibleTestResult {
    let program = try program()
    let launch = try launch(program, isSandboxed: false, usesRandomHashing: false)
    let python = PythonLanguage()
    let bridge = ["/usr/bin/env"] + launch.environment.map { "\($0)=\($1)" } + launch.interpreter + [program]
    return try python.runTest(
      name, in: week.starter(in: python), course: course, arguments: [sourceFolder] + bridge,
      recordingTo: file)
  }

  func command(forVisibleTest name: String) -> String? { nil }

  func mutations(_ job: BuildJob) -> [Mutation] { [] }

  func versionNeeds(ofFiles paths: [String], in folder: URL) -> [VersionNeed] { [] }

  func debugger(for run: DebuggedRun) throws -> DebuggerInstructions {
    throw refusal(of: ["replay", "--debug"])
  }

  func precompileLibrary(in course: any Workspace) {}

  func isCrashing(printed: String) -> Bool { false }

  func studentPlace(_ place: String) -> String? { nil }

  /// The end of a program's standard error, where most runtimes explain a crash. Of an indented stack, it has one line.
  func lastLines(of printed: String) -> Text {
    let lines = printed.split(whereSeparator: \.isNewline)
    let kept = zip([""] + lines, lines).filter { previous, line in
      previous.first?.isWhitespace != true || line.first?.isWhitespace != true
    }
    return kept.suffix(5).map { "  " + Text(fromProgram: String($1)) }.joined(by: "\n")
  }
}
