import Checkers
import LabKit

/// Checks that the correct replicas leave a silent primary in time, and go no further than the first correct primary, on a
/// network that has always been fast.
package struct StableViewChecker {
  /// The longest delay of a message on a fast network.
  private static let delayMilliseconds: Int = 10
  private static let maxFirstTimeoutMilliseconds: Int = 3 * ByzantineBounds.timeoutMilliseconds.upperBound

  private let group: ReplicaGroup
  /// The first view whose primary is correct.
  let view: Int
  private var startMilliseconds: Int?
  /// When each request was first sent.
  private var requests: [PBFT.Request: Int] = [:]
  private var executions: [NodeID: (count: Int, lastMilliseconds: Int)] = [:]
  /// Whether a design from the paper had a reason to leave that view, after which the others may have to follow.
  private var isExcused: Bool = false
  private var hasSeenViewChange: Bool = false

  /// Creates a checker that has seen no message.
  package init(_ group: ReplicaGroup, faulty: [NodeID]) {
    self.group = group
    view = (0..<group.size).first { !faulty.contains(group.primary(of: $0)) } ?? 0
  }

  /// Notes that a client has sent a request. If it asks only a faulty primary, the next one may learn of it too late.
  package mutating func note(_ request: PBFT.Request, isSentToAll: Bool, atMilliseconds time: Int) {
    guard requests[request] == nil else { return }
    requests[request] = time
    if view > 0, !isSentToAll { isExcused = true }
  }

  /// Notes that a correct replica has executed a request.
  package mutating func noteExecution(by replica: NodeID, atMilliseconds time: Int) {
    executions[replica] = ((executions[replica]?.count ?? 0) + 1, time)
  }

  /// Checks when the first view change is sent, in a run whose faulty replicas do nothing to postpone it.
  mutating func checkFirstTimeout(_ message: PBFTMessage, from sender: NodeID, atMilliseconds time: Int)
    throws
  {
    guard case .viewChange = message, !hasSeenViewChange else { return }
    hasSeenViewChange = true
    guard view > 0, !isExcused, executions.isEmpty, let requested = requests.values.min(),
      time - requested > Self.maxFirstTimeoutMilliseconds
    else { return }
    throw Violation(
      .firstTimeout,
      seen:
        "\(sender) was the first replica to ask for a new view, \(time - requested) ms after the first request.",
      subjects: [Subject(.view, 1)], at: [sender])
  }

  /// Checks and notes a message of a correct node.
  ///
  /// - Parameter findStall: Finds why the sender has not executed a request.
  package mutating func check(
    _ message: PBFTMessage, from sender: NodeID, atMilliseconds time: Int,
    findStall: () -> StallDiagnosis.Stall? = { nil }
  ) throws {
    if case .newView(let announcement) = message, announcement.view == view, startMilliseconds == nil {
      startMilliseconds = time
    }
    guard case .viewChange(let vote) = message, vote.signer == sender, vote.content.view > view else {
      return
    }
    isExcused = isExcused || hadNothingToExecute(sender, atMilliseconds: time)
    guard !isExcused else { return }
    let asked = vote.content.view
    var seen: Text =
      "\(sender) asked for view \(asked), although the primary is correct and the network is fast."
    guard view > 0 else {
      throw Violation(.stable, seen: seen, subjects: [Subject(.view, asked)], at: [sender])
    }
    let primary = group.primary(of: view)
    if startMilliseconds == nil {
      seen += " \(primary), the primary of view \(view), has sent no new-view message."
    } else if isBehind(sender, atMilliseconds: time) {
      seen += " \(primary) has started view \(view), but \(sender) has not executed every request in it."
      if let stall = findStall() {
        throw Violation(
          .viewProgress, seen: [seen, stall.text].joined(by: " "), subjects: stall.subjects,
          at: stall.nodes + [sender])
      }
    } else {
      seen +=
        " \(primary) has started view \(view), and no request is overdue at \(sender), so check its timers."
    }
    throw Violation(
      .stable, seen: seen, subjects: [Subject(.view, asked), Subject(.view, view)], at: [sender, primary])
  }

  /// In the paper, the deadline for a new primary runs until the replica executes a request in that view.
  private func hadNothingToExecute(_ replica: NodeID, atMilliseconds time: Int) -> Bool {
    guard let startMilliseconds, !isBehind(replica, atMilliseconds: time) else { return false }
    return executions[replica]?.lastMilliseconds ?? 0 <= startMilliseconds + Self.delayMilliseconds
  }

  private func isBehind(_ replica: NodeID, atMilliseconds time: Int) -> Bool {
    let overdue = requests.values.count { time - $0 >= ByzantineBounds.timeoutMilliseconds.lowerBound }
    return executions[replica]?.count ?? 0 < overdue
  }
}
