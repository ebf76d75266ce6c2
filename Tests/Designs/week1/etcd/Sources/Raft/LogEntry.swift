import LabKit

/// One entry of the log: a command, a membership change, or a no-op if it has neither.
public struct LogEntry: Hashable, Codable, Sendable {
  let term: Int
  var command: Command?
  var members: [NodeID]?

  var digest: UInt64 { command?.id ?? members.map { UInt64(bitPattern: RaftStatus.bits($0)) } ?? 0 }
}
