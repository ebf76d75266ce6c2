import Foundation
import Synchronization

/// Runs trusted programs, such as the compiler or `tar`, to their end.
package enum Tool {
  /// The first program with this name on the PATH.
  package static func find(_ name: String) -> URL? {
    (ProcessInfo.processInfo.environment["PATH"] ?? "").split(separator: ":")
      .map { URL(fileURLWithPath: String($0)).appendingPathComponent(name) }
      .first { FileManager.default.isExecutableFile(atPath: $0.path) }
  }

  /// Runs a command, and returns whether it succeeded.
  ///
  /// If there is a `tick`, it is called once per second with the seconds so far.
  package static func run(
    _ words: [String], printingTo log: FileHandle, tick: ((Int) -> Void)? = nil
  ) throws -> Bool {
    let ended = DispatchSemaphore(value: 0)
    let process = try start(words, output: log, errors: log, ended: ended)
    var seconds = 0
    while ended.wait(timeout: .now() + 1) == .timedOut {
      seconds += 1
      tick?(seconds)
    }
    return process.terminationStatus == 0 && process.terminationReason == .exit
  }

  /// Runs a command, and returns what it prints on standard output.
  ///
  /// - Throws: A `LabError` with the command's error output if it fails.
  @discardableResult package static func output(of words: [String]) throws -> String {
    let (output, errors) = (Pipe(), Pipe())
    let ended = DispatchSemaphore(value: 0)
    let process = try start(words, output: output, errors: errors, ended: ended)
    // Both pipes are read at once, because a command blocks when either is full.
    let complaint = Mutex("")
    let reading = DispatchSemaphore(value: 0)
    Thread.detachNewThread {
      complaint.withLock { $0 = text(of: errors) }
      reading.signal()
    }
    let answer = text(of: output)
    reading.wait()
    ended.wait()
    guard process.terminationStatus == 0, process.terminationReason == .exit else {
      let reason = complaint.withLock { $0.trimmingCharacters(in: .whitespacesAndNewlines) }
      throw LabError("\(words[0]) failed: \(reason.isEmpty ? "status \(process.terminationStatus)" : reason)")
    }
    return answer
  }

  private static func text(of pipe: Pipe) -> String {
    String(decoding: pipe.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
  }

  /// `output` and `errors` are file handles or pipes, as `Process` takes them.
  private static func start(
    _ words: [String], output: Any, errors: Any, ended: DispatchSemaphore
  ) throws -> Process {
    guard let program = words[0].contains("/") ? URL(fileURLWithPath: words[0]) : find(words[0]) else {
      throw LabError("there is no `\(words[0])` on the PATH. Install it, and run the command again.")
    }
    let process = Process()
    process.executableURL = program
    process.arguments = Array(words.dropFirst())
    process.standardInput = FileHandle.nullDevice
    process.standardOutput = output
    process.standardError = errors
    process.terminationHandler = { _ in ended.signal() }
    try process.run()
    return process
  }
}
