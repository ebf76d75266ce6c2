/// A `Codable` value inside a hand-written wire format.
extension WireWriter {
  mutating func coded(_ value: some Encodable) {
    do { raw(try WireCodec.encode(value)) } catch { HostMessage.unencodableValue(error).trap() }
  }
}

extension WireReader {
  mutating func coded<Value: Decodable>() throws(WireError) -> Value {
    let bytes = try array()
    do { return try WireCodec.decode(Value.self, from: bytes) } catch {
      throw error as? WireError ?? .malformed(what: "\(error)", offset: offset)
    }
  }
}
