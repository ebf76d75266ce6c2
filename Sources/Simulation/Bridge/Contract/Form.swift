/// A contract's type, with its JSON form and its wire format. `labschema` derives both from the Python contract.
package indirect enum Form {
  package struct Field {
    package let name: String
    package let form: Form
  }

  /// In JSON, an object whose only key is the case's name.
  package struct Case {
    package let name: String
    /// What precedes its fields on the wire.
    package let tag: [UInt8]
    package let form: Form
  }

  case integer, unsigned, float, bool, text, bytes, node
  /// Any JSON, which travels as its text.
  case any
  /// An optional node that is 0 on the wire if there is none.
  case nodeOrZero
  case optional(Form)
  /// A terminated list has a 1 before each element and a 0 at its end. Any other begins with its count.
  case list(Form, isTerminated: Bool)
  /// Its keys are integers, texts or nodes.
  case map(key: Form, value: Form)
  case enumeration(names: [String], values: [Int])
  case record([Field])
  case union([Case])
  /// On the wire, a value with its length in front.
  case framed(Form)

  /// Reads a schema. `definitions` has what its references name.
  package init(_ schema: JSON, definitions: JSON?) {
    let unframed = Self.unframed(schema, definitions)
    self = schema["x-framed"] == nil ? unframed : .framed(unframed)
  }

  private static func unframed(_ schema: JSON, _ definitions: JSON?) -> Form {
    func form(_ schema: JSON) -> Form { Form(schema, definitions: definitions) }
    let layout = schema["x-wire"]?.string
    if let name = schema["$ref"]?.string?.split(separator: "/").last, let named = definitions?[String(name)] {
      return form(named)
    }
    if let present = schema["anyOf"].flatMap({ Array($0.parts).first }) {
      return layout == "zero" ? .nodeOrZero : .optional(form(present))
    }
    if let options = schema["oneOf"] {
      return .union(
        options.parts.compactMap { option in
          let tag = option["x-tag"]?.parts.compactMap { $0.integer.map(UInt8.init) } ?? []
          return option["properties"]?.onlyMember.map {
            Case(name: $0.key.string ?? "", tag: tag, form: form($0.value))
          }
        })
    }
    if let names = schema["enum"], let values = schema["x-values"] {
      return .enumeration(names: names.parts.compactMap(\.string), values: values.parts.compactMap(\.integer))
    }
    if let fields = schema["properties"] {
      return .record(fields.members.map { Field(name: $0.key.string ?? "", form: form($0.value)) })
    }
    if let key = schema["propertyNames"], let value = schema["additionalProperties"] {
      return .map(key: form(key), value: form(value))
    }
    if let element = schema["items"] { return .list(form(element), isTerminated: layout == "terminated") }
    return atom(named: (schema["format"] ?? schema["contentEncoding"] ?? schema["type"])?.string)
  }

  private static func atom(named name: String?) -> Form {
    switch name {
    case "integer", "int64": .integer
    case "uint64": .unsigned
    case "number": .float
    case "boolean": .bool
    case "string": .text
    case "base64": .bytes
    case "node-id": .node
    default: .any
    }
  }

  /// The type as an error names it, in JSON's notation, which needs no translation.
  var notation: String {
    switch self {
    case .integer: "integer"
    case .unsigned: #""0"…"18446744073709551615""#
    case .float: "number"
    case .bool: "true | false"
    case .text: "string"
    case .bytes: "string (Base64)"
    case .node: #""n1"…"n64""#
    case .any: "JSON"
    case .nodeOrZero: Form.optional(.node).notation
    case .optional(let form): form.notation + " | null"
    case .list(let form, _): "[\(form.notation), …]"
    case .map(_, let value): #"{"…": \#(value.notation)}"#
    case .enumeration(let names, _): names.map { "\"\($0)\"" }.joined(separator: " | ")
    case .record(let fields): "{" + fields.map { "\"\($0.name)\": …" }.joined(separator: ", ") + "}"
    case .union(let cases): cases.map { "{\"\($0.name)\": …}" }.joined(separator: " | ")
    case .framed(let form): form.notation
    }
  }
}
