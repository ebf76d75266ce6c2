import Foundation
import Glibc
import LinuxCalls

/// Runs trusted programs, such as the compiler or `tar`, to their end.
package enum Tool {
  /// The first program with this name on the PATH.
  package static func find(_ name: String) -> URL? {
    (ProcessInfo.processInfo.environment["PATH"] ?? "").split(separator: ":")
      .map { URL(fileURLWithPath: String($0)).appendingPathComponent(name) }
      .first { FileManager.default.isExecutableFile(atPath: $0.path) }
  }

  /// Runs a command, and returns whether it succeeded. It prints to `log`, or nowhere.
  ///
  /// If there is a `tick`, it is called once per second with the seconds so far. The command and all that it started are
  /// killed once `isCancelled` is true.
  package static func run(
    _ words: [String], printingTo log: FileHandle?, tick: ((Int) -> Void)? = nil,
    isCancelled: (() -> Bool)? = nil
  ) throws
    -> Bool
  {
    let discarded = try memoryFile()
    let output = (log ?? discarded).fileDescriptor
    let process = try withExtendedLifetime(discarded) {
      try Subprocess(resolved(words), output: output, errors: output)
    }
    var hundredths = 0
    while tick != nil || isCancelled != nil, process.ending == nil {
      if isCancelled?() == true { kill(-process.id, SIGKILL) }
      usleep(10_000)
      hundredths += 1
      if hundredths.isMultiple(of: 100) { tick?(hundredths / 100) }
    }
    return process.wait() == .exited(0)
  }

  /// Runs a command, and returns what it prints on standard output.
  ///
  /// - Parameter name: What errors call the command; by default, its first word.
  /// - Throws: A `LabError` with the command's error output if it fails.
  @discardableResult package static func output(of words: [String], named name: String? = nil) throws
    -> String
  {
    let (output, errors) = (try memoryFile(), try memoryFile())
    let ending = try Subprocess(resolved(words), output: output.fileDescriptor, errors: errors.fileDescriptor)
      .wait()
    let (answer, reason) = (
      try text(of: output), try text(of: errors).trimmingCharacters(in: .whitespacesAndNewlines)
    )
    guard ending == .exited(0) else {
      throw LabError("\(name ?? words[0]) failed: \(reason.isEmpty ? "\(ending)" : reason)")
    }
    return answer
  }

  /// A file for a command's output. Unlike a pipe, it never makes the command wait for a reader.
  package static func memoryFile() throws -> FileHandle {
    let file = lab_shared_memory("lab-output")
    guard file >= 0 else { throw LabError("cannot make shared memory: \(String(cString: strerror(errno)))") }
    return FileHandle(fileDescriptor: file, closeOnDealloc: true)
  }

  /// All that was written to such a file.
  package static func text(of file: FileHandle) throws -> String {
    try file.seek(toOffset: 0)
    return String(decoding: try file.readToEnd() ?? Data(), as: UTF8.self)
  }

  private static func resolved(_ words: [String]) throws -> [String] {
    guard let program = words[0].contains("/") ? words[0] : find(words[0])?.path else {
      throw LabError("there is no `\(words[0])` on the PATH. Install it, and run the command again.")
    }
    return [program] + words.dropFirst()
  }
}
