import Checkers
import Platform

/// What clients do to a cluster while it is hurt, and how it is judged.
package protocol ChaosWorkload: Sendable {
  /// What the clients have done so far.
  var history: HistoryRecorder { get }
  /// One client works until the time has come, and leaves what it saw.
  func work(client: Int, until endMicroseconds: Int, log: CallLog) async
  /// When every node is well again and no client works any more: looks at what is there, and judges it all.
  ///
  /// - Parameters:
  ///   - pauses: when which node's process was stopped for a while, for nobody can answer then.
  ///   - tell: is given what it waits for, if that may take long.
  func judge(pauses: [NodePause], tell: (Text) -> Void) async -> Verdict
}

/// A node's process did nothing between these times, in microseconds.
package struct NodePause: Sendable {
  package let node: Int
  package let times: ClosedRange<Int>
}

/// When clients were answered, for the report.
package actor CallLog {
  /// One call as its client saw it. Times are microseconds.
  struct Call: Sendable {
    let begin: Int
    let end: Int
    let isAnswered: Bool
  }

  private(set) var calls: [Call] = []

  package func note(since begin: Int, isAnswered: Bool) {
    calls.append(Call(begin: begin, end: Clock.uptimeMicroseconds, isAnswered: isAnswered))
  }
}
