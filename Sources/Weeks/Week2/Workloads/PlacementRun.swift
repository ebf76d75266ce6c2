import Checkers
import LabKit
import Platform
import Runner
import Workloads

/// Changes the rings that the probes hold, and asks them about keys.
final class PlacementRun: Workload {
  let trial: Trial
  /// The keys of this seed.
  let keys: KeyRange
  /// The members of each node's placement, with their weights.
  private(set) var weights: [[Int: Int]]

  private let firstHash: PlacementHash

  var checker: PlacementChecker { PlacementChecker(keys: keys) }

  /// Draws the keys and, unless it is given, the hash function.
  convenience init(_ trial: Trial, keys count: Int, hash: PlacementHash? = nil) {
    let keys = KeyRange(first: trial.choices.next(in: 0...1_000_000_000), count: count)
    self.init(trial, keys, hash: hash ?? PlacementHash(seed: trial.choices.next()))
  }

  init(_ trial: Trial, _ keys: KeyRange, hash: PlacementHash) {
    firstHash = hash
    self.trial = trial
    self.keys = keys
    weights = Array(repeating: [:], count: trial.nodeCount + 1)
  }

  /// Boots the probes, with empty rings.
  func start() throws {
    try trial.always { trial.boot(trial.nodes) }
    for node in trial.nodes { try begin(firstHash, at: node) }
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

  /// Adds servers with the weights that the swarm draws, usually 1. A server may get its weight by a second `add`.
  func add(_ servers: [Int], at node: Int = 1) throws {
    for server in servers {
      if Swarm(trial).shapeHas("second-add"), trial.choices.chance(partsPerMillion: 300_000) {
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
    try checker.requireOwners(owners, among: members(at: node), at: node)
    return owners.map { $0?.number ?? 0 }
  }

  /// The preference list of each key: as many members as asked for, each once.
  func lists(_ count: Int, at node: Int = 1) throws -> [[Int]] {
    guard case .preferenceLists(let lists) = try ask(.preferenceLists(keys, count: count), at: node),
      lists.count == keys.count
    else { throw LabError("a probe did not return the preference lists") }
    try checker.requireLists(lists, count: count, among: members(at: node), at: node)
    return lists.map { $0.map(\.number) }
  }

  private func ask(_ question: PlacementRequest, at node: Int) throws -> PlacementReply {
    trial.extraWork += question.work
    guard let reply: PlacementReply = try trial.send(question, to: node).awaitReply(withinMilliseconds: 10)
    else {
      throw NotExercised("n\(node) did not reply")
    }
    return reply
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
