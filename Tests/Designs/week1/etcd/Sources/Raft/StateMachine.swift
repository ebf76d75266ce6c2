import LabKit

/// The replicated state of the service: the store, and each session's latest write.
struct StateMachine: Hashable, Codable, Sendable {
  struct Session: Hashable, Codable, Sendable {
    let sequence: Int
    let reply: KeyValueReply
  }

  var store: KeyValueStore = KeyValueStore()
  var sessions: [UInt64: Session] = [:]

  func knownReply(to request: KeyValueRequest) -> KeyValueReply? {
    guard let session = sessions[request.session], request.sequence <= session.sequence else { return nil }
    return request.sequence == session.sequence ? session.reply : .stale
  }

  mutating func apply(_ request: KeyValueRequest) -> KeyValueReply {
    if let reply = knownReply(to: request) { return reply }
    let reply = store.apply(request.operation)
    sessions[request.session] = Session(sequence: request.sequence, reply: reply)
    return reply
  }
}
