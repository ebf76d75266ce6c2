/// Every message that LabKit sends to `lab`. Each literal here has an entry in `lab`'s message catalog.
extension HostMessage {
  static func wrongType(under key: String, held: Any.Type, asked: Any.Type) -> HostMessage {
    "disk: the value under \"\(key)\" is a \(held), not a \(asked)"
  }

  static func undecodable(under key: String, asked: Any.Type, _ error: any Error) -> HostMessage {
    "disk: the value under \"\(key)\" does not decode as a \(asked): \(error)"
  }

  static func tooManyEffects(_ limit: Int) -> HostMessage {
    "one handler requested more than \(limit) effects. Is it in an endless loop?"
  }

  static func unencodableValue(_ error: any Error) -> HostMessage {
    "the value could not be encoded: \(error)"
  }

  static func changedContract(_ error: any Error) -> HostMessage {
    "could not read a request or a message. Keep the contract's cases as the starter has them: \(error)"
  }

  static func ownMessageType(of node: Any.Type) -> HostMessage {
    "\(node) must have the same Message type as the nodes that it runs with"
  }

  static func invalidSnapshot(bytes: Int, index: Int) -> HostMessage {
    """
    the node restored a snapshot of \(bytes) bytes up to index \(index) that is not valid. Output exactly \
    the bytes that were passed to compact(upTo:snapshot:).
    """
  }

  static func unencodableContext(_ error: any Error) -> HostMessage {
    "could not encode the content of a causal context: \(error)"
  }

  /// `held` is nil if another process made the context.
  static func wrongContextType(held: Any.Type?, asked: Any.Type) -> HostMessage {
    guard let held, held != asked else {
      return "content(as:) returned nil: the causal context does not decode as a \(asked)"
    }
    return "content(as:) returned nil: the causal context holds a \(held), not a \(asked)"
  }

  static func unencodableCart(_ error: any Error) -> HostMessage { "could not encode the cart: \(error)" }

  static func undecodableCart(_ error: any Error) -> HostMessage {
    "could not decode the cart from its own encoding; check its Codable conformance: \(error)"
  }

  static func unencodableTimestamp(_ stamp: Any, _ error: any Error) -> HostMessage {
    "could not encode the timestamp \(stamp): \(error)"
  }

  static func undecodable(_ type: Any.Type, _ error: any Error) -> HostMessage {
    "could not decode a \(type) from its own encoding; check its Codable conformance: \(error)"
  }

  static func unencodableExperiments(_ error: any Error) -> HostMessage {
    "the experiments could not be encoded: \(error)"
  }
}
