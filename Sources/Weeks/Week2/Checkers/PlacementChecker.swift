import Checkers
import LabKit
import Runner
import Workloads

/// Checks the owners and preference lists of a range of keys.
struct PlacementChecker: Checker {
  let keys: KeyRange

  /// Each key must belong to a member, or to no node if there is none.
  func requireOwners(_ owners: [NodeID?], among members: [Int], at node: Int) throws {
    for (offset, owner) in owners.enumerated()
    where !(owner.map { members.contains($0.number) } ?? members.isEmpty) {
      let shownOwner: Text = owner.map { Text(describing: $0) } ?? "no node"
      throw violation(
        .keyHasOwner,
        """
        Key \(name(offset)) belongs to \(shownOwner), but its owner must be one \
        of the ring's nodes (\(shown(members))).
        """, key: offset, servers: [owner?.number].compactMap(\.self), probes: [node])
    }
  }

  /// Each preference list must have as many members as asked for, each once.
  func requireLists(_ lists: [[NodeID]], count: Int, among members: [Int], at node: Int) throws {
    let wanted = min(count, members.count)
    for (offset, list) in lists.enumerated() {
      let isOnRing = list.allSatisfy { members.contains($0.number) }
      guard !isOnRing || list.count != wanted || Set(list).count != wanted else { continue }
      var requirement = Requirement.distinctReplicas
      if list.count != wanted {
        requirement = requirement.headed("A preference list has the requested length")
      }
      if !isOnRing {
        requirement = requirement.headed(
          "Replicas are nodes of the ring",
          rule: "A preference list may name only nodes that are on the ring now.")
      }
      throw violation(
        requirement,
        """
        The preference list of key \(name(offset)) with count \(count) must have \(wanted) distinct nodes \
        of the ring (\(shown(members))), but it is \(shown(list.map(\.number))).
        """, key: offset, probes: [node])
    }
  }

  func requireMinimalMovement(from before: [[Int]], to after: [[Int]], joining server: Int) throws {
    try requireSame(
      after.map { $0.filter { $0 != server } },
      zip(before, after).map { Array($0.prefix($1.count { $0 != server })) },
      .joinMinimalMovement
    ) { key, actual, expected in
      """
      After n\(server) joined, the other nodes in the preference list of key \(key) must still be \
      \(expected), but they are \(actual).
      """
    }
  }

  func requireMinimalMovement(from before: [[Int]], to after: [[Int]], removing server: Int) throws {
    try requireSame(
      zip(before, after).map { list, now in
        Array(now.prefix(list.count { $0 != server }))
      }, before.map { $0.filter { $0 != server } },
      .leaveMinimalMovement
    ) { key, actual, expected in
      """
      After n\(server) was removed, the preference list of key \(key) must start with its remaining \
      nodes, \(expected), but it starts with \(actual).
      """
    }
  }

  func requireRestored(_ lists: [[Int]], to before: [[Int]], rejoining servers: [Int]) throws {
    try requireSame(
      lists, before, .rejoinSameKeys
    ) { key, actual, expected in
      """
      After \(shown(servers)) were removed and added again, the preference list of \
      key \(key) must be \(expected) as before, but it is \(actual).
      """
    }
  }

  func requirePrefixes(_ lists: [[Int]], of longer: [[Int]], count: Int, ringSize: Int) throws {
    try requireSame(
      longer.map { Array($0.prefix(count)) }, lists, .preferenceListPrefix
    ) { key, actual, expected in
      """
      On a ring of size \(ringSize), the preference list of key \(key) with count \(count) is \
      \(expected). A longer list must start the same way, but it starts with \(actual).
      """
    }
  }

  func requireOwnersFirst(in lists: [[Int]], owners: [Int]) throws {
    try requireSame(
      lists, owners.map { [$0] }, .ownerFirst
    ) { key, actual, expected in
      """
      The preference list of key \(key) must start with its owner, \(expected), but it starts with \
      \(actual).
      """
    }
  }

  /// Another probe must have the first one's lists.
  func requireAgreement(of other: [[Int]], at node: Int, with lists: [[Int]]) throws {
    try requireSame(
      lists, other, .deterministicPlacement, at: [node, 1]
    ) { key, first, other in
      """
      The preference list of key \(key) must be the same everywhere, but it is \(first) on n1 and \
      \(other) on n\(node), which reached the same nodes and weights by other additions and removals.
      """
    }
  }

  func requireOwnersToStay(from before: [Int], to after: [Int], removing gone: Int) throws {
    guard let key = after.indices.first(where: { before[$0] != gone && before[$0] != after[$0] }) else {
      return
    }
    throw violation(
      .leaveMinimalMovement,
      "After n\(gone) was removed, key \(name(key)) must still belong to n\(before[key]), but it belongs to n\(after[key]).",
      key: key, servers: [before[key], after[key]])
  }

  /// The violation for lists that do not depend on the hash function.
  func ignoredHashFunction() -> Violation {
    violation(
      .providedHashFunction,
      """
      A different hash function must change the placement, but all \(keys.count) keys kept their \
      preference lists. Check that the ring uses the function passed to `init(hash:)`.
      """, key: nil)
  }

  func requireShare(_ owned: Int, of server: Int, weight: Int, total: Int) throws {
    try requireShare(
      owned, of: (weight, total), within: PlacementBounds.weightedPercent, .keysFollowWeights, server: server,
      "n\(server) (weight \(weight) of \(total) in total)")
  }

  func requireShare(_ owned: Int, joining server: Int, members: Int) throws {
    try requireShare(
      owned, of: (1, members), within: PlacementBounds.movedPercent, .joinFairShare, server: server,
      "n\(server) (one of \(members) nodes)")
  }

  private func name(_ offset: Int) -> String { "\"\(KeyRange.key(keys.first + offset))\"" }

  private func shown(_ servers: [Int]) -> Text {
    servers.isEmpty ? "none" : Text(verbatim: servers.map { "n\($0)" }.joined(separator: " "))
  }

  /// Throws if a node owns too few or too many keys for its part of a whole.
  private func requireShare(
    _ owned: Int, of share: (part: Int, whole: Int), within bounds: ClosedRange<Int>,
    _ requirement: Requirement,
    server: Int, _ who: @autoclosure () -> Text
  ) throws {
    let percent = owned * share.whole * 100 / (share.part * keys.count)
    guard !bounds.contains(percent) else { return }
    throw violation(
      requirement,
      """
      \(who()) owns \(owned) of \(keys.count) keys, which is \(percent) % of its fair share. The allowed \
      range is \(bounds.lowerBound) to \(bounds.upperBound) %.
      """, key: nil, servers: [server])
  }

  /// Throws at the first key for which two placements differ.
  private func requireSame(
    _ first: [[Int]], _ second: [[Int]], _ requirement: Requirement,
    at probes: [Int] = [1],
    _ seen: (_ key: String, _ first: Text, _ second: Text) -> Text
  ) throws {
    for (offset, (left, right)) in zip(first, second).enumerated() where left != right {
      let differing = zip(left, right).first { $0 != $1 }.map { [$0, $1] } ?? []
      throw violation(
        requirement, seen(name(offset), shown(left), shown(right)), key: offset, servers: differing,
        probes: probes)
    }
  }

  /// `servers` are nodes on the ring, and `probes` the simulated nodes that hold the rings.
  private func violation(
    _ requirement: Requirement, _ seen: Text, key offset: Int?, servers: [Int] = [], probes: [Int] = [1]
  ) -> Violation {
    let key = offset.map { [Subject(.key, KeyRange.key(keys.first + $0))] } ?? []
    return violation(requirement, seen, about: key + servers.map { Subject(.member, NodeID($0)) }, at: probes)
  }
}
