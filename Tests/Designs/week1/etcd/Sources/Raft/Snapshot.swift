import LabKit

/// The state machine and the members as of one log index.
public struct Snapshot: Hashable, Codable, Sendable {
  var index: Int = 0
  var term: Int = 0
  var members: [NodeID]
  var data: [UInt8] = []
}
