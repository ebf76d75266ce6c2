/// A message that a foreign node can send and receive.
protocol ForeignMessage: NodeMessage {
  init(kind: String, foreignBytes: [UInt8], coder: WireCoder) throws
  func foreignBytes(coder: WireCoder) throws -> [UInt8]
}

/// A type that provided nodes or the adversary must understand is exchanged in LabKit's own encoding.
extension ForeignMessage {
  init(kind: String, foreignBytes: [UInt8], coder: WireCoder) throws {
    self = try coder.decode(Self.self, from: foreignBytes)
  }

  func foreignBytes(coder: WireCoder) throws -> [UInt8] { try coder.encode(self) }
}

extension ForeignData: ForeignMessage {
  init(kind: String, foreignBytes: [UInt8], coder: WireCoder) { self.init(kind: kind, bytes: foreignBytes) }

  func foreignBytes(coder: WireCoder) -> [UInt8] { bytes }
}

extension ForeignRuntime {
  /// A message that a node of this runtime has sent, as its language writes it. Nil for any other value.
  func description(ofMessage message: Any, from node: Int) -> Any? {
    guard let bytes = try? (message as? any ForeignMessage)?.foreignBytes(coder: coder) else { return nil }
    return ForeignValue.described(by: .describeValue, node: node, body: bytes)
  }
}
