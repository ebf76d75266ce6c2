import Checkers
import LabKit
import Runner

extension StoreClients {
  /// A fourth member takes a quarter of the copies, so the disks hold 125 % if the others keep theirs.
  private static let maxDiskPercentAfterJoin: Int = 115

  /// Adds a fourth member, which must get each of its keys. The other members must drop their copies of those.
  func requireExactTransfer(to joiner: Int) throws {
    // Large values make the size of a design's own records negligible.
    let (store, keys) = (ManyKeys(trial, valueBytes: 4_000), 0..<300)
    manyKeys = store
    try store.write(keys, quorum: replicas, through: viewService.members)
    try trial.advance(milliseconds: StoreBounds.answerMilliseconds)
    try trial.weighDisks()
    let before = trial.bytesOnDisk.reduce(0, +)
    try change(viewService, to: viewService.members + [joiner])
    trial.isolateToProbe(joiner)
    let lists = try locate(keys.map(store.key), askingNodes: [joiner])[joiner, default: []]
    try store.requireNewest(
      keys.filter { lists[$0].contains(joiner) }, through: joiner, citing: .allKeysTransferred)
    trial.heal()
    try trial.advance(milliseconds: StoreBounds.agreementMilliseconds)
    try trial.weighDisks()
    let percent = trial.bytesOnDisk.reduce(0, +) * 100 / max(1, before)
    guard percent > Self.maxDiskPercentAfterJoin else { return }
    throw Violation(
      .diskBalance.headed("A key is stored only on its replicas"),
      seen: """
        After n\(joiner) joined, the other members must drop the keys of which they are no longer replicas. All \
        disks together may hold at most \(Self.maxDiskPercentAfterJoin) % of what they held before, but they hold \
        \(percent) %.
        """,
      nodes: trial.nodes.sorted { trial.bytesOnDisk[$0] > trial.bytesOnDisk[$1] }.prefix(1).map { NodeID($0) }
    )
  }
}
