/// A foreign node's message or persisted value, in its runtime's own encoding.
struct ForeignData: NodeMessage {
  /// Not encoded, because it matters only when the message is sent.
  let kind: String
  let bytes: [UInt8]

  init(kind: String = "", bytes: [UInt8]) {
    self.kind = kind
    self.bytes = bytes
  }

  init(from decoder: any Decoder) throws {
    self.init(bytes: try decoder.singleValueContainer().decode([UInt8].self))
  }

  func encode(to encoder: any Encoder) throws {
    var container = encoder.singleValueContainer()
    try container.encode(bytes)
  }

  /// The value that it encodes, for screens.
  var described: Any { ForeignValue.described(by: .describeValue, body: bytes) }
}

extension Disk {
  /// Writes each key, and its value in the foreign runtime's encoding.
  func writeForeignValues(to writer: inout WireWriter) {
    for key in names {
      writer.text(key)
      writer.raw(stored(ForeignData.self, under: key)?.bytes ?? [])
    }
  }
}

/// A request, reply or output that the foreign runtime reads and writes in the week's wire format.
struct ForeignBody: WireValue {
  let bytes: [UInt8]

  init(bytes: [UInt8]) { self.bytes = bytes }

  init(from reader: inout WireReader) {
    bytes = Array(reader.bytes[reader.offset...])
    reader.offset = reader.bytes.endIndex
  }

  func write(to writer: inout WireWriter) { writer.bytes += bytes }
}
