import Checkers
import LabKit
import Runner
import Workloads

extension StoreClients {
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
    try requireOwnKeys(among: keys, of: store, at: joiner, citing: .allKeysTransferred)
    try trial.advance(milliseconds: StoreBounds.agreementMilliseconds)
    try trial.weighDisks()
    try checker.requireDroppedCopies(afterJoinOf: joiner, bytesBefore: before)
  }
}
