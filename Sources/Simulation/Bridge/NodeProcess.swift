import Glibc
import LinuxCalls

/// The student's running program, which answers each line on its standard input with one on its standard output.
///
/// `lab` watches its processor time and memory, and ends it together with the bridge.
final class NodeProcess {
  /// Why there is no answer.
  enum Failure: Error {
    /// With the code that a shell would report.
    case ended(code: Int32)
    case lineTooLong
    case secondLine
  }

  static let maxLineBytes: Int = 16 << 20
  private static let maxKeptErrorBytes: Int = 32 << 10
  /// After this long without an answer, `lab` is told what the bridge waits for.
  private static let patienceMilliseconds: Int32 = 500

  /// What has been read of the current answer.
  private(set) var received: [UInt8] = []
  /// The start and the end of what it has written to standard error during the current event.
  private(set) var errors: [UInt8] = []
  private var process = lab_node()
  private var buffer = [UInt8](repeating: 0, count: 1 << 16)

  /// - Parameter isConfined: Whether it may start only threads, and no process.
  init?(program: String, isConfined: Bool) {
    guard lab_start_node(program, isConfined ? 1 : 0, &process) == 0 else { return nil }
  }

  deinit { lab_end_node(&process) }

  /// Sends a line, and returns the answer without its newline.
  func exchange(_ line: [UInt8], whenWaiting report: () -> Void) throws(Failure) -> [UInt8] {
    received.removeAll(keepingCapacity: true)
    errors.removeAll(keepingCapacity: true)
    var unsent = line[...]
    var reportedBytes: Int?
    while true {
      if !unsent.isEmpty {
        let count = unsent.withUnsafeBytes { write(process.input, $0.baseAddress, $0.count) }
        unsent.removeFirst(count < 0 && errno == EPIPE ? unsent.count : max(0, count))
      }
      let ready = lab_wait_for_node(&process, unsent.isEmpty ? 0 : 1, Self.patienceMilliseconds)
      if ready.has_errors != 0 { forwardErrors() }
      if ready.has_output != 0, try readOutput() { break }
      if ready.has_timed_out != 0, reportedBytes != received.count {
        reportedBytes = received.count
        report()
      }
    }
    return Array(received.dropLast())
  }

  /// Returns whether the line is complete.
  private func readOutput() throws(Failure) -> Bool {
    let count = read(process.output, &buffer, buffer.count)
    guard count != 0 else { throw .ended(code: waitForEnd()) }
    guard count > 0 else { return false }
    received += buffer[..<count]
    guard received.count <= Self.maxLineBytes else { throw .lineTooLong }
    guard memchr(buffer, Int32(UInt8(ascii: "\n")), count - 1) == nil else { throw .secondLine }
    return received.last == UInt8(ascii: "\n")
  }

  /// A program may still explain itself on standard error after it has closed its output.
  private func waitForEnd() -> Int32 {
    var code: Int32 = 0
    while lab_has_node_ended(&process, &code) == 0 {
      forwardErrors()
      usleep(1_000)
    }
    forwardErrors()
    return code
  }

  /// The engine takes the bridge's standard output for the handler's prints.
  private func forwardErrors() {
    while process.errors >= 0 {
      let count = read(process.errors, &buffer, buffer.count)
      if count == 0 { lab_close_node_errors(&process) }
      guard count > 0 else { return }
      lab_print_bytes(buffer, count)
      errors += buffer[..<count]
      let excess = errors.count - Self.maxKeptErrorBytes
      if excess > 0 {
        errors.removeSubrange(Self.maxKeptErrorBytes / 2..<Self.maxKeptErrorBytes / 2 + excess)
      }
    }
  }
}
