import LabKit

/// ReadIndex. Entries are applied as soon as they are committed, so a confirmed read never waits for its index.
extension Raft {
  var confirmedRound: Int { quorumValue(own: readRound) { $0.acknowledgedRound } }

  mutating func startReadRound(_ context: inout Context<Self>) {
    readRound += 1
    sendHeartbeats(&context)
  }
}
