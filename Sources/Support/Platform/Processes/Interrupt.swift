import Foundation
import Glibc
import LinuxCalls
import Synchronization

/// Ctrl-C: the run stays in the records as interrupted, the programs that were started end, the exit code is 130, or 75 where
/// the same command goes on with the work.
package enum Interrupt {
  private static let farewells = Mutex<[@Sendable () -> Void]>([])

  /// From now on an interrupt ends `lab` in an orderly way.
  package static func catchAll(leavingWith code: Int32 = 130) {
    let descriptor = lab_catch_interrupts()
    guard descriptor >= 0 else { return }
    Thread.detachNewThread {
      var signal: UInt8 = 0
      while read(descriptor, &signal, 1) < 0 && errno == EINTR {}
      for farewell in farewells.withLock({ $0 }) { farewell() }
      endChildren()
      _exit(code)
    }
  }

  /// Something to do before `lab` ends by an interrupt.
  package static func beforeEnding(_ farewell: @escaping @Sendable () -> Void) {
    farewells.withLock { $0.append(farewell) }
  }

  /// Runs work that polls `isDeferred`. Meanwhile, a first Ctrl-C does not end `lab`.
  package static func deferring<Value>(_ work: () -> Value) -> Value {
    lab_defer_interrupt(1)
    defer { lab_defer_interrupt(0) }
    return work()
  }

  /// Whether a Ctrl-C was deferred. The command then shows what it has, and exits with 130.
  package static var isDeferred: Bool { lab_has_deferred_interrupt() != 0 }

  /// Waits for the end if an interrupt has come: what happens to the programs then is no result.
  package static func stopHereIfPending() {
    while lab_is_interrupted() != 0 { usleep(10_000) }
  }

  /// Ends all that was started, however indirectly: a cluster that is to go on by itself has a session of its own, which no
  /// Ctrl-C reaches.
  private static func endChildren() {
    for child in ProcessTree.members(under: getpid()).dropFirst() { kill(child, SIGINT) }
  }
}
