import LabKit

/// From JSON to the wire format.
extension Form {
  /// Checks a value against this type, and encodes it.
  package func write(_ value: JSON, to wire: inout WireWriter) throws(Mismatch) {
    func required<Value>(_ converted: Value?) throws(Mismatch) -> Value {
      guard let converted else { throw Mismatch(value, isNot: notation) }
      return converted
    }
    switch self {
    case .integer: wire.integer(try required(value.integer))
    case .unsigned: wire.unsigned(try required(value.unsigned))
    case .float: wire.unsigned(try required(value.double).bitPattern)
    case .bool: wire.byte(try required(value.kind == .bool ? value.isTrue : nil) ? 1 : 0)
    case .text: wire.text(try required(value.string))
    case .bytes: wire.raw(try required(value.stringBytes.flatMap(Base64.decode)))
    case .node: wire.integer(try required(value.node))
    case .any: wire.raw(value.source)
    case .nodeOrZero: wire.integer(try required(value.kind == .null ? 0 : value.node))
    case .optional(let form):
      wire.byte(value.kind == .null ? 0 : 1)
      if value.kind != .null { try form.write(value, to: &wire) }
    case .list(let form, let isTerminated):
      if !isTerminated { wire.unsigned(UInt64(value.parts.count { _ in true })) }
      try value.forEachElement(notation) { (element) throws(Mismatch) in
        if isTerminated { wire.byte(1) }
        try form.write(element, to: &wire)
      }
      if isTerminated { wire.byte(0) }
    case .map(let key, let form):
      try writeEntries(try required(value.kind == .object ? Array(value.members) : nil), key, form, to: &wire)
    case .enumeration(let names, let values):
      wire.byte(UInt8(values[try required(names.firstIndex(where: value.equals))]))
    case .record(let fields): try writeFields(fields, of: value, to: &wire)
    case .union(let cases):
      let member = try required(value.onlyMember)
      let chosen = try required(cases.first { member.key.equals($0.name) })
      wire.bytes += chosen.tag
      do { try chosen.form.write(member.value, to: &wire) } catch { throw error.under(chosen.name) }
    case .framed(let form):
      var inside = WireWriter()
      try form.write(value, to: &inside)
      wire.raw(inside.bytes)
    }
  }

  private func writeFields(_ fields: [Field], of value: JSON, to wire: inout WireWriter) throws(Mismatch) {
    try value.requireObject(keys: fields.map(\.name), notation)
    for field in fields {
      do throws(Mismatch) {
        switch (value[field.name], field.form) {
        case (let member?, let form): try form.write(member, to: &wire)
        case (nil, .optional), (nil, .nodeOrZero): wire.byte(0)
        case (nil, let form): throw Mismatch(nil, isNot: form.notation)
        }
      } catch { throw error.under(field.name) }
    }
  }

  private func writeEntries(
    _ entries: [(key: JSON, value: JSON)], _ keyForm: Form, _ valueForm: Form, to wire: inout WireWriter
  ) throws(Mismatch) {
    wire.unsigned(UInt64(entries.count))
    for (key, value) in entries {
      do throws(Mismatch) {
        if case .integer = keyForm, let number = key.stringBytes.flatMap({ Int(decimal: $0) }) {
          wire.integer(number)
        } else {
          try keyForm.write(key, to: &wire)
        }
        try valueForm.write(value, to: &wire)
      } catch { throw error.under(key.string ?? "") }
    }
  }
}
