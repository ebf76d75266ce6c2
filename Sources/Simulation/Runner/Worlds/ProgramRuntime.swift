import Localization

/// How the built programs of one programming language are started, and how their crashes are read.
public protocol ProgramRuntime: Sendable {
  /// The language's name in flags and in records: "swift".
  var id: String { get }
  /// The folder of the student's sources, as messages show it: "Sources/".
  var sourceFolder: String { get }
  /// What the limits on a scenario's processor time are multiplied by.
  var processorTimeFactor: Int { get }
  /// What messages call the handler of timers, and a collection whose order differs between processes.
  var terms: (timerHandler: String, unorderedCollection: Text) { get }
  /// What to say if two runs with the same inputs differ.
  var unrepeatedRunAdvice: Text { get }

  /// How to start a built program.
  func launch(_ program: String, isSandboxed: Bool, usesRandomHashing: Bool) throws -> ProgramLaunch
  /// Explains why a signal ended a program, from what it printed. `reason` is the library's own message, if it sent one.
  func crash(printed: String, signal: Int32, reason: Text?) -> (text: Text, place: String?)
  /// Whether a program has begun to print a crash report.
  func isCrashing(printed: String) -> Bool
  /// The student's calls in what a program printed when it was aborted, innermost first.
  func stack(in printed: String) -> [StudentCall]
  /// A `file:line` from the program's debug information as the student knows it; nil if it is not the student's code.
  func studentPlace(_ place: String) -> String?
}

extension ProgramRuntime {
  /// For a language whose hash order `lab` fixes.
  public var unrepeatedRunAdvice: Text {
    """
    Two runs of this seed differ, although their inputs are the same. Does a node read the system's clock or \
    random numbers? Use the context's instead.
    """
  }
}

/// How a program is started.
public struct ProgramLaunch: Sendable {
  /// What speaks the node protocol for a program, with the words before the program's path.
  package enum Host: Sendable, Equatable {
    case itself
    case interpreter([String])
    /// It starts the program as its child.
    case bridge([String])
  }

  package var host: Host
  package var environment: [String: String]
  /// The files and folders that it needs in a sandbox.
  var mounts: [String]

  /// The words before the program's path.
  package var interpreter: [String] {
    switch host {
    case .itself: []
    case .interpreter(let words), .bridge(let words): words
    }
  }

  /// Describes how a program is started.
  package init(host: Host = .itself, environment: [String: String], mounts: [String]) {
    self.host = host
    self.environment = environment
    self.mounts = mounts
  }
}
