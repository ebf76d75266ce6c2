import Curriculum
import Foundation
import Platform
import TerminalOutput

/// Reports from a process of its own, so that a slow server never delays a command.
extension Membership {
  /// The pauses between the attempts, in seconds. They cover a restart of the server.
  private static let pauses: [TimeInterval] = [1, 2, 4] + Array(repeating: 8, count: 14)

  /// Starts `lab report`, and returns at once. If that fails, the next command's report makes up for it.
  ///
  /// It also points out what earlier reports have brought back.
  package func reportInBackground() {
    if hasUnseenUpdates {
      Screen.note("Your instructor has published new deadlines or catch-up code. See: lab status")
    }
    // It must not keep the command's output open, which a pipe's reader would wait for.
    guard let nowhere = FileHandle(forWritingAtPath: "/dev/null"), let setsid = Tool.find("setsid") else {
      return
    }
    defer { try? nowhere.close() }
    _ = try? Subprocess(
      [setsid.path, "--fork", CurrentProcess.executable.path, "report"], output: nowhere.fileDescriptor,
      errors: nowhere.fileDescriptor
    ).wait()
  }

  /// Reports until that succeeds, or for about two minutes.
  ///
  /// One process sends at a time, so reports arrive in order. At most one more waits, and it will send the newest state.
  package func reportPatiently(suites: [Suite]) throws {
    guard let waiting = try FileLock.acquireIfFree(file("waiting.lock").path) else { return }
    let sending = try FileLock.acquire(file("sending.lock").path)
    defer { sending.close() }
    waiting.close()
    for pause in Self.pauses {
      // The participant may have left, or joined another server.
      guard let current = Membership(of: course) else { return }
      do { return try current.synchronize(suites: suites) } catch let problem as ServerProblem
        where problem.isTemporary
      {
        Thread.sleep(forTimeInterval: pause)
      }
    }
  }
}
