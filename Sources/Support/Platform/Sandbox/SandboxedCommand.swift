import Foundation
import Glibc

/// A command that runs in a sandbox to its end, such as a build.
public struct SandboxedCommand: Sendable {
  /// How a command ended.
  public struct Result: Sendable, Equatable {
    public enum End: Sendable, Equatable {
      case exited(Int32)
      case signaled(Int32)
      /// It took longer than it may.
      case tookTooLong(processorSeconds: Int)
      /// It reached the wall-clock limit within its processor time, which is the machine's fault.
      case stalled
      case tookTooMuchMemory(bytes: Int)
    }
    public let end: End
    /// What it printed: the first of it, if it printed very much.
    public let text: String
  }

  package let words: [String]
  package let sandbox: Sandbox
  /// Processor time of all its processes together: on a busy machine nobody fares worse.
  package var processorSeconds: Int
  /// Of all its processes together.
  package var residentBytes = 6 << 30
  var printedBytes = 4 << 20

  package init(words: [String], sandbox: Sandbox, processorSeconds: Int) {
    self.words = words
    self.sandbox = sandbox
    self.processorSeconds = processorSeconds
  }

  /// Runs the command. Whatever it started is gone when this returns.
  public func run() throws -> Result {
    let prints = try ProcessStart.makePipe()
    defer { close(prints.read) }
    let pid: pid_t
    do {
      defer { close(prints.write) }
      let filter = try sandbox.makeFilter()
      defer { close(filter) }
      pid = try ProcessStart.start(
        sandbox.launcher(filter: 3) + words, environment: [:], printingTo: prints.write,
        descriptors: [filter])
    }
    let (text, excess) = watch(pid, prints.read)
    // Bubblewrap takes all that is inside with it.
    if excess != nil { kill(pid, SIGKILL) }
    var status: Int32 = 0
    while waitpid(pid, &status, 0) < 0 && errno == EINTR {}
    let end: Result.End =
      switch ChildProcess.Ending(status: status) {
      case .exited(let code): .exited(code)
      case .signaled(let signal): .signaled(signal)
      }
    return Result(end: excess ?? end, text: String(decoding: text, as: UTF8.self))
  }

  /// Collects what the command prints until it has ended, or has taken more than it may.
  private func watch(_ pid: pid_t, _ output: Int32) -> ([UInt8], Result.End?) {
    let started = SuspendingClock.now
    // For one that waits for something that never comes.
    let patience = Duration.seconds(30 * processorSeconds)
    var text: [UInt8] = []
    var buffer = [UInt8](repeating: 0, count: 1 << 16)
    while true {
      var polled = pollfd(fd: output, events: Int16(POLLIN), revents: 0)
      if poll(&polled, 1, 200) > 0 {
        let got = read(output, &buffer, buffer.count)
        if got > 0 { text += buffer[..<min(got, max(0, printedBytes - text.count))] }
        if got == 0 { return (text, nil) }
      }
      let used = ProcessTree.processorSeconds(under: pid)
      if used > processorSeconds { return (text, .tookTooLong(processorSeconds: used)) }
      if started.duration(to: .now) > patience { return (text, .stalled) }
      let resident = ProcessTree.residentBytes(under: pid)
      if resident > residentBytes { return (text, .tookTooMuchMemory(bytes: resident)) }
    }
  }
}
