import LabKit
import Runner

/// Searches for what a node fails to do. A design may put off any of it until its next tick, so each allows ample time.
extension RaftSteps {
  private static let maxDelayMilliseconds: Int = 3 * RaftBounds.longestElectionTimeoutMilliseconds
  private static let maxTickMilliseconds: Int = 100

  /// The first of a long series of heartbeats from an older term, during which the node sends that leader nothing.
  var unansweredHeartbeats: [BrokenStep] {
    guard hasFixedMembers, hasOnlyRaftMessages else { return [] }
    var unanswered: [Int: [Int: RaftStep]] = [:]
    for step in all {
      if step.handler.input == .start { unanswered[step.node] = nil }
      for receiver in step.handler.receivers { unanswered[step.node]?[receiver] = nil }
      guard let sender = sender(of: step), sender.after.isLeader, sender.handler.input == .timer,
        sender.after.term < step.before.term, step.handler.receivers.isEmpty, step.handler.isComplete
      else { continue }
      let first = unanswered[step.node]?[sender.node] ?? step
      unanswered[step.node, default: [:]][sender.node] = first
      guard step.handler.milliseconds - first.handler.milliseconds > Self.maxDelayMilliseconds else {
        continue
      }
      return [
        BrokenStep(
          first.handler,
          "n\(step.node) is in term \(first.after.term), and answers neither this message of n\(sender.node) nor the next ones."
        )
      ]
    }
    return []
  }

  /// The first step at which a node's election is long overdue.
  var overdueElections: [BrokenStep] {
    guard hasFixedMembers else { return [] }
    var waits: [Int: (start: RaftStep, refusals: [RaftStep])] = [:]
    for step in all {
      let sender = sender(of: step)
      // A pre-vote changes no status.
      let mayCampaign = step.handler.input == .timer && !step.handler.receivers.isEmpty
      let mayBeHeartbeat =
        sender.map { $0.after.isLeader || $0.handler.input == .timer && !$0.startsElection } == true
      let mayResetTimer =
        step.handler.input == .start || step.before.isLeader || step.after.isLeader || step.startsElection
        || step.votesForAnother || mayBeHeartbeat
      guard let wait = waits[step.node], step.handler.isOnTime, !mayCampaign, !mayResetTimer else {
        waits[step.node] = (step, [])
        continue
      }
      if sender?.startsElection == true { waits[step.node]?.refusals.append(step) }
      let since = wait.start.handler.milliseconds
      guard step.handler.milliseconds - since > Self.maxDelayMilliseconds else { continue }
      guard wait.refusals.count > 2, let refusal = wait.refusals.last else {
        return [
          BrokenStep(step.handler, "n\(step.node) has waited since \(since) ms.", witness: wait.start.handler)
        ]
      }
      return [
        BrokenStep(
          refusal.handler,
          "n\(step.node) has waited since \(since) ms, and refused \(wait.refusals.count) votes.")
      ]
    }
    return []
  }

  /// The steps that complete a candidate's majority, if it is still a candidate much later.
  var uncountedMajorities: [BrokenStep] {
    guard hasFixedMembers, hasOnlyRaftMessages else { return [] }
    let nodeCount = run.nodeCount
    var voters: [[Int]: Set<Int>] = [:]
    return eachReceipt { step, sender in
      let election = [step.node, step.after.term]
      guard step.after.isCandidate, sender.votesForAnother,
        [sender.after.vote, sender.after.term] == election,
        voters[election, default: [step.node]].insert(sender.node).inserted,
        voters[election]?.count == nodeCount / 2 + 1
      else { return nil }
      let later = all[step.handler.index...].lazy.filter { $0.node == step.node }
      guard let end = later.first(where: { !$0.after.isCandidate || $0.after.term != step.after.term }),
        end.startsElection, end.handler.isOnTime,
        end.handler.milliseconds - step.handler.milliseconds > Self.maxTickMilliseconds
      else { return nil }
      return
        "With this reply, n\(step.node) has the votes of \(nodeCount / 2 + 1) of \(nodeCount) nodes, its own included."
    }
  }
}
