/// A command for the replicated state machine: opaque to Raft, told apart by its identity.
public struct Command: Hashable, Codable, Sendable, CustomStringConvertible {
  public let id: UInt64
  public let payload: [UInt8]

  @inlinable public init(id: UInt64, payload: [UInt8] = []) {
    self.id = id
    self.payload = payload
  }

  public var description: String { "#\(id)" }
}
