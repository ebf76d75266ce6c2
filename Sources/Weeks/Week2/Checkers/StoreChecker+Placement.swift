import Checkers
import LabKit
import Runner
import Workloads

/// Where the keys and their copies must be.
extension StoreChecker {
  /// A fourth member takes a quarter of the copies, so the disks hold 125 % if the others keep theirs.
  private static let maxDiskPercentAfterJoin: Int = 115

  /// The replicas in the reply to `locate`, which must be distinct nodes of the cluster.
  func replicas(of key: String, in reply: StoreReply, from node: Int) throws -> [Int] {
    guard case .replicas(let nodes) = reply else {
      throw violation(
        .locateReply,
        "n\(node) must answer a `locate` request for \(key) with `replicas`, but it sent a different reply.",
        about: [Subject(.key, key)], at: [node])
    }
    let numbers = nodes.map(\.number)
    try require(
      numbers.count == replicas && Set(numbers).count == replicas && numbers.allSatisfy(trial.nodes.contains),
      .distinctReplicas,
      """
      \(key) must have \(replicas) replicas on distinct nodes of the cluster, but n\(node) reports \
      \(numbers.map { "n\($0)" }).
      """, about: [Subject(.key, key)], at: [node])
    return numbers
  }

  func requireSameReplicas(of key: Int, _ other: [Int], at node: Int, as first: [Int]) throws {
    try require(
      Set(other) == Set(first), .deterministicPlacement,
      """
      All nodes must report the same replicas for \(histories[key].key), but n1 reports \
      \(first.map { "n\($0)" }) and n\(node) reports \(other.map { "n\($0)" }).
      """, about: [Subject(.key, histories[key].key)], at: [node, 1])
  }

  /// Every node must be a replica for at least a quarter of its fair share of some keys.
  func requireSpread(_ lists: [[Int]], reportedBy reporter: Int) throws {
    let minCount = lists.count * replicas / trial.nodeCount / 4
    for node in trial.nodes {
      let count = lists.count { $0.contains(node) }
      try require(
        count >= minCount, .keysPartitioned,
        """
        Each of the \(trial.nodeCount) nodes must be a replica for at least \(minCount) of \(lists.count) keys, but \
        n\(reporter) reports n\(node) as a replica for only \(count).
        """, about: [Subject(.member, NodeID(node))], at: [reporter])
    }
  }

  /// While a change is open, `locate` must not name a node that is only joining.
  func requireCurrentMembers(_ list: [Int], of key: Int, reportedBy node: Int) throws {
    try require(
      list.allSatisfy(viewService.members.contains), .keysOnMembers,
      """
      While a change is open, `locate` must use only the view's `members` (\(Self.names(viewService.members))), but \
      n\(node) reports \(Self.names(list)) for \(shown(key)).
      """, about: [Subject(.key, histories[key].key), Subject(.view, viewService.number)], at: [node])
  }

  /// All members must place the keys on the same members, and every member must hold some.
  func requirePlacement(of keys: [String], _ lists: [Int: [[Int]]]) throws {
    let members = viewService.members
    let firsts = lists[members[0], default: []]
    for node in members {
      for (key, (first, list)) in zip(keys, zip(firsts, lists[node, default: []]))
      where Set(list) != Set(first) || !list.allSatisfy(members.contains) {
        let violation = violation(
          .keysOnMembers,
          """
          All members (\(Self.names(members))) must report the same replicas for \(key), and each replica \
          must be a member. n\(members[0]) reports \(Self.names(first)), and n\(node) reports \
          \(Self.names(list)).
          """, about: [Subject(.key, key)])
        let agreeing = lists.values.count { $0 == firsts }
        throw placementViolation(
          violation, by: 2 * agreeing < members.count ? [members[0], node] : [node, members[0]])
      }
    }
    viewService.record(replicas: firsts, of: keys.prefix(histories.count))
    let holding = Set(firsts.joined())
    guard let idle = members.first(where: { !holding.contains($0) }) else { return }
    let violation = violation(
      .keysOnMembers.headed("Every member holds some keys"),
      """
      Every member must hold some keys, but n\(idle), one of \(members.count) members, is a replica for \
      none of \(keys.count) keys.
      """, about: [Subject(.member, NodeID(idle))])
    throw placementViolation(violation, by: [members[0], idle])
  }

  /// Adds the view that the nodes had to use, and which of them have restarted since they settled it.
  private func placementViolation(_ violation: Violation, by nodes: [Int])
    -> Violation
  {
    var violation = violation
    let restarted = Set(nodes.filter(viewService.hasRestarted)).sorted()
    violation.expected = "every member places keys by view \(viewService.number), which it has settled"
    if !restarted.isEmpty {
      violation.seen += " \(Self.names(restarted)) restarted after settling view \(viewService.number)."
    }
    violation.subjects.insert(Subject(.view, viewService.number), at: 0)
    violation.include(nodes: (nodes.filter(restarted.contains) + nodes).map { NodeID($0) })
    return violation
  }

  private static func names(_ nodes: [Int]) -> String { nodes.map { "n\($0)" }.joined(separator: " ") }

  /// The members' disks must be filled evenly, and the others must be nearly empty.
  func requireBalance(among members: [Int]) throws {
    try trial.weighDisks()
    let share =
      StoreBounds.manyKeys * StoreBounds.replicas * (StoreBounds.valueBytes + StoreBounds.overheadBytes)
      / members.count
    for node in trial.nodes where trial.isUp[node] {
      let percent = trial.bytesOnDisk[node] * 100 / share
      let bounds = members.contains(node) ? StoreBounds.diskPercent : 0...10
      guard !bounds.contains(percent) else { continue }
      throw violation(
        .diskBalance,
        """
        n\(node) (\(members.contains(node) ? "one of \(members.count) members" : "no longer a member")) \
        must store \(bounds.lowerBound) to \(bounds.upperBound) % of a member's fair share, but has \
        \(trial.bytesOnDisk[node]) bytes on disk, which is \(percent) %. The share allows \
        \(StoreBounds.overheadBytes) bytes per key in addition to the value.
        """, at: [node])
    }
  }

  func requireDroppedCopies(afterJoinOf joiner: Int, bytesBefore before: Int) throws {
    let percent = trial.bytesOnDisk.reduce(0, +) * 100 / max(1, before)
    guard percent > Self.maxDiskPercentAfterJoin else { return }
    throw violation(
      .diskBalance.headed("A key is stored only on its replicas"),
      """
      After n\(joiner) joined, the other members must drop the keys of which they are no longer replicas. All \
      disks together may hold at most \(Self.maxDiskPercentAfterJoin) % of what they held before, but they hold \
      \(percent) %.
      """, at: Array(trial.nodes.sorted { trial.bytesOnDisk[$0] > trial.bytesOnDisk[$1] }.prefix(1)))
  }
}
