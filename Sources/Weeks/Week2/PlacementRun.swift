import Checkers
import LabKit
import Platform
import Runner
import Workloads

/// Placements under test, each held by a probe, and who is a member of them.
final class PlacementRun {
  let trial: Trial
  /// The keys of this seed.
  let keys: KeyRange
  /// The members of each node's placement, with their weights.
  private(set) var weights: [[Int: Int]]

  /// Boots the probes, with placements that have no nodes yet.
  convenience init(_ trial: Trial, keys count: Int, hash: PlacementHash? = nil) throws {
    let keys = KeyRange(first: trial.choices.next(in: 0...1_000_000_000), count: count)
    try self.init(trial, keys, hash: hash ?? PlacementHash(seed: trial.choices.next()))
  }

  /// Boots the probes, and asks for these keys.
  init(_ trial: Trial, _ keys: KeyRange, hash: PlacementHash) throws {
    self.trial = trial
    self.keys = keys
    weights = Array(repeating: [:], count: trial.nodeCount + 1)
    try trial.always { trial.boot(trial.nodes) }
    for node in trial.nodes { try begin(hash, at: node) }
  }

  /// Some servers' numbers, in no order.
  func servers(_ count: Int) -> [Int] {
    Array(trial.choices.shuffled(Array(1...99)).prefix(count))
  }

  func members(at node: Int = 1) -> [Int] { weights[node].keys.sorted() }

  // MARK: Changes

  func begin(_ hash: PlacementHash, at node: Int = 1) throws {
    weights[node] = [:]
    _ = try ask(.begin(hash), at: node)
  }

  func add(_ server: Int, weight: Int = 1, at node: Int = 1) throws {
    weights[node][server] = weight
    _ = try ask(.add(NodeID(server), weight: weight), at: node)
  }

  /// Adds servers with weight 1. In a composed seed, each has a weight of its own, which it may get by a second `add`.
  func add(_ servers: [Int], at node: Int = 1) throws {
    for server in servers {
      if trial.isComposed, trial.choices.chance(partsPerMillion: 300_000) {
        try add(server, weight: trial.choices.next(in: 1...4), at: node)
      }
      try add(server, weight: Swarm(trial).shape("weight-\(server)", 1, in: 1...4), at: node)
    }
  }

  func remove(_ server: Int, at node: Int = 1) throws {
    weights[node][server] = nil
    _ = try ask(.remove(NodeID(server)), at: node)
  }

  // MARK: Questions

  /// The owner of each key, which must be a member.
  func owners(ofFirst limit: Int = .max, at node: Int = 1) throws -> [Int] {
    let count = min(limit, keys.count)
    var owners: [NodeID?] = []
    // A few at a time: a slow placement is no hung one.
    for start in stride(from: 0, to: count, by: 1_000) {
      let some = KeyRange(first: keys.first + start, count: min(1_000, count - start))
      guard case .owners(let found) = try ask(.owners(some), at: node), found.count == some.count else {
        throw LabError("a probe did not return the owners of the keys")
      }
      owners += found
    }
    for (offset, owner) in owners.enumerated() where !isSound(owner, at: node) {
      let shownOwner: Text = owner.map { Text(describing: $0) } ?? "no node"
      throw broken(
        .keyHasOwner, key: offset, servers: [owner?.number].compactMap(\.self), at: [node],
        """
        Key \(name(offset)) belongs to \(shownOwner), but its owner must be one \
        of the ring's nodes (\(shown(members(at: node)))).
        """
      )
    }
    return owners.map { $0?.number ?? 0 }
  }

  /// Where there is no node, nobody owns anything.
  private func isSound(_ owner: NodeID?, at node: Int) -> Bool {
    owner.map { weights[node][$0.number] != nil } ?? weights[node].isEmpty
  }

  /// The preference list of each key: as many members as asked for, each once.
  func lists(_ count: Int, at node: Int = 1) throws -> [[Int]] {
    guard case .preferenceLists(let lists) = try ask(.preferenceLists(keys, count: count), at: node),
      lists.count == keys.count
    else { throw LabError("a probe did not return the preference lists") }
    let wanted = min(count, weights[node].count)
    for (offset, list) in lists.enumerated() {
      let isOnRing = list.allSatisfy { weights[node][$0.number] != nil }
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
      throw broken(
        requirement, key: offset, at: [node],
        """
        The preference list of key \(name(offset)) with count \(count) must have \(wanted) distinct nodes \
        of the ring (\(shown(members(at: node)))), but it is \(shown(list.map(\.number))).
        """
      )
    }
    return lists.map { $0.map(\.number) }
  }

  private func ask(_ question: PlacementRequest, at node: Int) throws -> PlacementReply {
    trial.extraWork += question.work
    let number = trial.request(question, to: node, isStep: false)
    guard try trial.advance(until: { trial.replies[number] != nil }, withinMilliseconds: 10),
      let reply = trial.replies[number]
    else { throw NotExercised("n\(node) did not reply") }
    return try PlacementReply(wireBytes: reply.body)
  }

  // MARK: Words

  func name(_ offset: Int) -> String { "\"\(KeyRange.key(keys.first + offset))\"" }

  func shown(_ servers: [Int]) -> Text {
    servers.isEmpty ? "none" : Text(verbatim: servers.map { "n\($0)" }.joined(separator: " "))
  }

  /// `servers` are nodes on the ring, and `probes` the simulated nodes that hold the rings.
  func broken(
    _ requirement: Requirement, key offset: Int? = nil, servers: [Int] = [], at probes: [Int] = [1],
    _ seen: Text
  ) -> Violation {
    let key = offset.map { [Subject(.key, KeyRange.key(keys.first + $0))] } ?? []
    return Violation(
      requirement, seen: seen, subjects: key + servers.map { Subject(.member, NodeID($0)) },
      nodes: probes.map { NodeID($0) })
  }

  /// Throws if a node owns too few or too many keys for its part of a whole.
  func requireShare(
    _ owned: Int, of share: (part: Int, whole: Int), within bounds: ClosedRange<Int>,
    _ requirement: Requirement,
    server: Int, _ who: @autoclosure () -> Text
  ) throws {
    let percent = owned * share.whole * 100 / (share.part * keys.count)
    guard !bounds.contains(percent) else { return }
    throw broken(
      requirement, servers: [server],
      """
      \(who()) owns \(owned) of \(keys.count) keys, which is \(percent) % of its fair share. The allowed \
      range is \(bounds.lowerBound) to \(bounds.upperBound) %.
      """)
  }

  /// Throws at the first key for which two placements differ.
  func requireSame(
    _ first: [[Int]], _ second: [[Int]], _ requirement: Requirement,
    at probes: [Int] = [1],
    _ seen: (_ key: String, _ first: Text, _ second: Text) -> Text
  ) throws {
    for (offset, (left, right)) in zip(first, second).enumerated() where left != right {
      let differing = zip(left, right).first { $0 != $1 }.map { [$0, $1] } ?? []
      throw broken(
        requirement, key: offset, servers: differing, at: probes,
        seen(name(offset), shown(left), shown(right)))
    }
  }
}

extension PlacementRequest {
  /// Its cost in ordinary events. A typical ring hashes and sorts a few hundred virtual nodes per unit of weight.
  fileprivate var work: Int {
    switch self {
    case .begin: 0
    case .add(_, let weight): 100 * weight
    case .remove: 100
    case .owners(let keys): keys.count
    case .preferenceLists(let keys, let count): keys.count * max(1, count / 2)
    }
  }
}
