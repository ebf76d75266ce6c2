import Foundation
import Glibc

/// A trusted program that this process has started, in a process group of its own.
///
/// Foundation's `Process` needs a loopback socket, and hangs on a machine without any network interface.
package final class Subprocess {
  /// The process id.
  package let id: Int32
  private var status: Int32?

  /// Starts `words[0]`, which is a path. The descriptors become its standard streams; without `input`, it reads nothing.
  package init(
    _ words: [String], adding variables: [String: String] = [:], input: Int32? = nil, output: Int32 = 1,
    errors: Int32 = 2
  ) throws {
    id = try ProcessStart.start(
      words, environment: ProcessInfo.processInfo.environment.merging(variables) { $1 }, printingTo: output,
      descriptors: [], input: input, errors: errors, isInOwnGroup: true)
  }

  /// How it ended; nil while it runs.
  package var ending: ChildProcess.Ending? { reap(options: WNOHANG) }

  /// Waits for its end.
  @discardableResult package func wait() -> ChildProcess.Ending { reap(options: 0) ?? .exited(-1) }

  private func reap(options: Int32) -> ChildProcess.Ending? {
    while status == nil {
      var told: Int32 = 0
      let result = waitpid(id, &told, options)
      if result == 0 { return nil }
      if result == id { status = told } else if errno != EINTR { return .exited(-1) }
    }
    return status.map(ChildProcess.Ending.init(status:))
  }
}
