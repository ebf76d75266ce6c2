import Foundation
import Glibc
import Testing

/// The `lab` executable that was built together with the tests, as a process.
package struct LabProcess {
  /// What came of it.
  package struct Result {
    package var status: Int32
    package var isKilled: Bool
    package var output: String
    package var errors: String
  }

  package static let repository = URL(fileURLWithPath: #filePath)
    .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
    .deletingLastPathComponent()

  /// Beside the program that runs the tests.
  package static let executable = URL(fileURLWithPath: "/proc/self/exe").resolvingSymlinksInPath()
    .deletingLastPathComponent().appendingPathComponent("lab")

  /// The maintainers' executable, which was built with it.
  package static let labdev = executable.deletingLastPathComponent().appendingPathComponent("labdev")

  /// The command that runs pytest, which `Tests/run` installs.
  package static let pytest: String =
    repository.path + "/.build/python-tools/bin/pytest -q -p no:cacheprovider"

  /// For what never comes about: a build that waits for others' builds may take many minutes.
  package static let patienceSeconds = 1_200.0

  /// The environment of a test whose subject is the build: it compiles even a program that another test has compiled.
  package static let withoutProgramCache: [String: String] = ["LAB_PROGRAM_CACHE": ""]

  /// Begins a shell command that packs an archive whose size does not matter. Packing then takes half as long.
  package static let withFastCompression: String = "GZIP=-1 "

  private let process = Process()
  private let folder = FileManager.default.temporaryDirectory.appendingPathComponent("lab-said-\(UUID())")

  /// Starts it; what it prints goes to files, so that nothing has to be read meanwhile.
  ///
  /// - Parameter addsSeed: False for a test of what `lab test` recalls, because with `--seed` it ignores earlier runs.
  package init(
    _ arguments: [String], in directory: URL, environment: [String: String] = [:],
    executable: URL = Self.executable, launcher: [String] = [], addsSeed: Bool = true
  ) throws {
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    let isSeeded = addsSeed && executable.lastPathComponent == "lab"
    let words = launcher + [executable.path] + (isSeeded ? FixedSeeds.added(to: arguments) : arguments)
    process.executableURL = URL(fileURLWithPath: words[0])
    process.arguments = Array(words.dropFirst())
    process.currentDirectoryURL = directory
    var variables = ProcessInfo.processInfo.environment
    for name in ["NO_COLOR", "CLICOLOR_FORCE", "LAB_COURSE_FILES"] { variables[name] = nil }
    process.environment = variables.merging(environment) { $1 }
    process.standardInput = FileHandle.nullDevice
    for name in ["output", "errors"] {
      _ = FileManager.default.createFile(atPath: folder.appendingPathComponent(name).path, contents: nil)
    }
    process.standardOutput = try FileHandle(forWritingTo: folder.appendingPathComponent("output"))
    process.standardError = try FileHandle(forWritingTo: folder.appendingPathComponent("errors"))
    // A shell that runs the tests in the background lets them ignore it, and they would pass that on.
    Glibc.signal(SIGINT, SIG_DFL)
    try process.run()
  }

  package var isRunning: Bool { process.isRunning }

  package var pid: pid_t { process.processIdentifier }

  /// What it has printed on standard error until now.
  package var errorsSoFar: String { said("errors") }
  /// What it has printed on standard output until now.
  package var outputSoFar: String { said("output") }

  package func signal(_ number: Int32) { kill(pid, number) }

  package func wait() -> Result {
    if !Self.waitUntil(seconds: Self.patienceSeconds, { !process.isRunning }) {
      Issue.record("\(process.arguments ?? []) does not end")
      kill(pid, SIGKILL)
    }
    process.waitUntilExit()
    defer { try? FileManager.default.removeItem(at: folder) }
    // Status 1 is a verdict, such as a test that failed.
    if process.executableURL?.lastPathComponent == "lab", process.terminationReason == .exit,
      process.terminationStatus <= 1
    {
      #expect(throws: Never.self) { try CommandLog.append(process.arguments ?? []) }
    }
    return Result(
      status: process.terminationStatus, isKilled: process.terminationReason == .uncaughtSignal,
      output: said("output"), errors: said("errors"))
  }

  private func said(_ name: String) -> String {
    (try? String(contentsOf: folder.appendingPathComponent(name), encoding: .utf8)) ?? ""
  }

  /// Runs `lab` to its end.
  package static func run(
    _ arguments: String..., in directory: URL, environment: [String: String] = [:]
  ) throws -> Result {
    try LabProcess(arguments, in: directory, environment: environment).wait()
  }

  /// Runs `labdev` to its end. Spaces separate the arguments.
  package static func runLabdev(_ arguments: String) throws -> Result {
    try LabProcess(arguments.split(separator: " ").map(String.init), in: repository, executable: labdev)
      .wait()
  }

  /// Runs a shell line to its end.
  package static func shell(_ line: String, in directory: URL, environment: [String: String] = [:]) throws
    -> Result
  {
    try LabProcess(
      ["-c", FixedSeeds.added(to: line)], in: directory, environment: environment,
      executable: URL(fileURLWithPath: "/bin/sh")
    ).wait()
  }

  /// Waits for something to come about.
  package static func waitUntil(
    seconds: Double = 30, stepMicroseconds: UInt32 = 20_000, _ condition: () throws -> Bool
  ) rethrows -> Bool {
    let end = Date().addingTimeInterval(seconds)
    while try !condition() {
      guard Date() < end else { return false }
      usleep(stepMicroseconds)
    }
    return true
  }
}
