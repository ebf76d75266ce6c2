import Glibc

/// The signals that `lab` sends or explains.
package enum Signal {
  case kill, abort, pause, resume

  package var number: Int32 {
    switch self {
    case .kill: SIGKILL
    case .abort: SIGABRT
    case .pause: SIGSTOP
    case .resume: SIGCONT
    }
  }

  package func send(to process: Int32) { _ = Glibc.kill(process, number) }

  /// Whether the process exists and accepts signals from this one.
  package static func canReach(_ process: Int32) -> Bool { Glibc.kill(process, 0) == 0 }
}
