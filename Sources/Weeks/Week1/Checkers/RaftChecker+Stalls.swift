import Checkers
import LabKit
import Workloads

/// Finds the node and the entry at which a cluster stopped making progress.
extension RaftChecker {
  /// The nodes, with their leader first.
  func leaderFirst(_ nodes: some Sequence<Int>) -> [Int] {
    let nodes = Array(nodes)
    let leader = leader(among: nodes)
    return nodes.filter { $0 == leader } + nodes.filter { $0 != leader }
  }

  /// The node that has applied the least, and then the leader. The leader wins a tie.
  func stalledNodes(among nodes: some Sequence<Int>) -> [Int] {
    let ordered = leaderFirst(nodes)
    guard let slowest = ordered.min(by: { appliedTo[$0] < appliedTo[$1] }) else { return [] }
    return [slowest] + ordered.prefix(1).filter { $0 != slowest }
  }

  /// The first committed entry that the slowest node lacks, or else the next one that it must apply.
  func stalledEntry(among nodes: some Sequence<Int>) -> [Subject] {
    stalledNodes(among: nodes).prefix(1).map {
      Subject(.entry, safety.firstMissingIndex(on: NodeID($0)) ?? appliedTo[$0] + 1)
    }
  }

  /// Finds a leader and a peer whose terms differed during a whole wait. `earlierTerms` are those before it, by node.
  func stuckInOlderTerm(among nodes: [Int], earlierTerms: [Int], seconds: Int) -> Violation? {
    for node in nodes where term(node) == earlierTerms[node] {
      for peer in nodes
      where earlierTerms[peer] > term(node) && term(peer) > term(node) && (isLeader(node) || isLeader(peer)) {
        return violation(
          .termsConverge,
          """
          n\(node) stayed in term \(term(node)) for \(seconds) s without new faults, although n\(peer) had a \
          higher term. Nodes: \(describe(nodes))
          """, at: [node, peer])
      }
    }
    return nil
  }

  /// Distinguishes a cluster that commits nothing from one that leaves some nodes behind.
  func notApplied(_ commands: [UInt64], by nodes: [Int], withinMilliseconds limit: Int) -> Violation {
    let behind = nodes.filter { node in !commands.contains { hasApplied(node, $0) } }
    guard let laggard = behind.first, behind.count < nodes.count else {
      return violation(
        .noProgressNoCommandIsApplied,
        """
        Within \(limit / 1_000) s without new faults, no newly proposed command was applied by all of \
        these nodes: \(describe(nodes))
        """, about: stalledEntry(among: leader(among: nodes).map { [$0] } ?? []), at: leaderFirst(nodes))
    }
    let missing = safety.firstMissingIndex(on: NodeID(laggard))
    var seen: Text = """
      Every reachable node must apply new commands within \(limit / 1_000) s. The cluster has \
      committed up to index \(safety.highestCommitted), but n\(laggard) has applied only up to \
      \(appliedTo[laggard]).
      """
    if let missing {
      seen += " It lacks the committed entry at index \(missing)."
    } else {
      seen += " It has every committed entry, and its commit index is \(commitIndex(laggard))."
    }
    let others = nodes.filter { $0 != laggard && (isLeader($0) || behind.contains($0)) }
    // The rule on telling followers the commit index does not fit a leader that is behind.
    let unapplied: Requirement =
      isLeader(laggard)
      ? .committedEntriesAreApplied.headed(
        "No progress: the leader applies nothing new", rule: Requirement.noProgressNoCommandIsApplied.sentence
      ) : .committedEntriesAreApplied
    return violation(
      missing == nil ? unapplied : .followersApplyCommands, seen, about: stalledEntry(among: [laggard]),
      at: [laggard] + leaderFirst(others))
  }
}
