import LabKit

/// From the wire format to JSON.
extension Form {
  /// Decodes one value of this type.
  package func read(_ wire: inout WireReader, to json: inout JSONWriter) throws(WireError) {
    switch self {
    case .integer: json.integer(try wire.integer())
    case .unsigned: json.unsigned(try wire.unsigned())
    case .float: json.bytes += Double(bitPattern: try wire.unsigned()).description.utf8
    case .bool: json.literal(try wire.byte() == 0 ? "false" : "true")
    case .text: json.string(try wire.raw())
    case .bytes: json.base64(try wire.raw())
    case .node: json.node(try wire.integer())
    case .any: try Self.readAny(&wire, to: &json)
    case .nodeOrZero:
      let number = try wire.integer()
      if number == 0 { json.literal("null") } else { json.node(number) }
    case .optional(let form):
      if try wire.byte() == 0 { json.literal("null") } else { try form.read(&wire, to: &json) }
    case .list(let form, let isTerminated):
      var remaining = isTerminated ? Int.max : try wire.count()
      json.literal("[")
      while remaining > 0 {
        if isTerminated, try wire.byte() == 0 { break }
        json.separate()
        try form.read(&wire, to: &json)
        remaining -= 1
      }
      json.literal("]")
    case .map(let key, let value):
      json.literal("{")
      for _ in 0..<(try wire.count()) {
        try key.readKey(&wire, to: &json)
        try value.read(&wire, to: &json)
      }
      json.literal("}")
    case .enumeration(let names, let values):
      guard let index = values.firstIndex(of: Int(try wire.byte())) else { throw Self.unknownCase(in: wire) }
      json.string(names[index].utf8)
    case .record(let fields):
      json.literal("{")
      for field in fields {
        json.key(field.name)
        try field.form.read(&wire, to: &json)
      }
      json.literal("}")
    case .union(let cases):
      let rest = wire.bytes[wire.offset...]
      guard let chosen = cases.first(where: { rest.starts(with: $0.tag) }) else {
        throw Self.unknownCase(in: wire)
      }
      wire.offset += chosen.tag.count
      json.literal("{")
      json.key(chosen.name)
      try chosen.form.read(&wire, to: &json)
      json.literal("}")
    case .framed(let form):
      var inside = WireReader(try wire.raw())
      try form.read(&inside, to: &json)
    }
  }

  private func readKey(_ wire: inout WireReader, to json: inout JSONWriter) throws(WireError) {
    if case .integer = self { return json.key(String(try wire.integer())) }
    json.separate()
    try read(&wire, to: &json)
    json.literal(":")
  }

  /// It has passed through the exercise's provided nodes, which must not have changed it.
  private static func readAny(_ wire: inout WireReader, to json: inout JSONWriter) throws(WireError) {
    let text = try wire.array()
    guard (try? JSON(text)) != nil else { throw .malformed(what: "Any", offset: wire.offset) }
    json.bytes += text
  }

  private static func unknownCase(in wire: WireReader) -> WireError {
    .malformed(what: "tag", offset: wire.offset)
  }
}
