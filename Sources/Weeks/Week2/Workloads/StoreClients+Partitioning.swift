import Checkers
import LabKit
import Runner
import Workloads

/// Checks where the keys are stored. Clients cannot tell whether every key is on the same nodes.
extension StoreClients {
  static let largeKey: String = "photo"
  /// Over three times the largest message of digests that the bound of `2E.payload` leaves room for.
  static let largeValueBytes: Int = 16_384

  /// The value of `largeKey`.
  var largeValue: LargeValue {
    LargeValue(
      trial, size: Self.largeValueBytes, named: "the value of the key \(StoreWords.key(Self.largeKey))",
      about: [Subject(.key, Self.largeKey)])
  }

  /// Requires every node to be a replica of some keys, and a large value to be stored only on its replicas.
  ///
  /// A replica coordinates the write, because any other coordinator may keep a record of its own.
  func requirePartitioning() throws {
    guard trial.nodeCount > replicas else { return }
    let node = trial.choices.element(of: reachable)
    let lists = try locate((0..<60).map(KeyRange.key), askingNodes: [node])[node, default: []]
    try checker.requireSpread(lists, reportedBy: node)

    let holders = try locate(Self.largeKey, askingNode: node)
    let others = try nodesWithSmallDisks(except: holders)
    let store = ManyKeys(trial, named: [Self.largeKey], client: 92, value: largeValue.text)
    try store.write(0..<1, quorum: replicas, through: [trial.choices.element(of: holders)])
    try trial.require(
      largeValue, goneFromDisksOf: others, withinMilliseconds: StoreBounds.agreementMilliseconds,
      citing: .keysPartitioned)
    try store.requireNewest([0], through: node, citing: .acknowledgedWritesVisible)
  }

  /// The nodes whose disks are so small that their size will show whether they store `largeValue`.
  func nodesWithSmallDisks(except holders: [Int]) throws -> [Int] {
    try trial.weighDisks()
    return reachable.filter { !holders.contains($0) && trial.bytesOnDisk[$0] < Self.largeValueBytes / 3 }
  }
}
