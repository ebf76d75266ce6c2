import LabKit

/// Shows a node's fields, disk and messages, in the format of descriptions that `lab read languages` specifies.
package enum Description {
  private enum Shape: UInt8 {
    case text = 0
    case list = 1
    case dictionary = 3
    case record = 4
  }

  private static let maxDepth: Int = 40

  /// A value as a tree whose leaves are texts.
  package static func of(_ value: JSON) -> [UInt8] {
    var writer = WireWriter()
    write(value, depth: 0, to: &writer)
    return writer.bytes
  }

  private static func write(_ value: JSON, depth: Int, to writer: inout WireWriter) {
    guard depth < maxDepth else { return text("…".utf8, to: &writer) }
    switch value.kind {
    // As a status shows it, so that a screen does not list the same change twice.
    case .null: text("none".utf8, to: &writer)
    case .bool, .number, .string: text(value.source, to: &writer)
    case .array where isDictionary(pairs: value):
      group(.dictionary, "{", "}", to: &writer) { body in
        for pair in value.parts {
          for part in [pair["key"], pair["value"]].compactMap(\.self) {
            write(part, depth: depth + 1, to: &body)
          }
        }
      }
    case .object where isDictionary(members: value):
      group(.dictionary, "{", "}", to: &writer) { body in
        for (key, part) in value.members {
          text(key.stringBytes ?? [], to: &body)
          write(part, depth: depth + 1, to: &body)
        }
      }
    case .array:
      group(.list, "[", "]", to: &writer) { body in
        for element in value.parts { write(element, depth: depth + 1, to: &body) }
      }
    case .object:
      guard let (key, inside) = value.onlyMember, let name = key.string, name.first?.isUppercase == true,
        inside.kind == .object
      else { return record(value, "{", "}", depth: depth, to: &writer) }
      record(inside, name + "(", ")", depth: depth, to: &writer)
    }
  }

  /// The protocol's form of a dictionary with any keys.
  private static func isDictionary(pairs list: JSON) -> Bool {
    list.parts.contains { _ in true }
      && list.parts.allSatisfy {
        $0.members.count { _ in true } == 2 && $0["key"] != nil && $0["value"] != nil
      }
  }

  /// Numbers and nodes cannot be the names of fields.
  private static func isDictionary(members object: JSON) -> Bool {
    object.members.allSatisfy { key, _ in
      key.node != nil || key.stringBytes.flatMap { Int(decimal: $0) } != nil
    }
  }

  private static func record(
    _ object: JSON, _ opening: String, _ closing: String, depth: Int, to writer: inout WireWriter
  ) {
    group(.record, opening, closing, to: &writer) { body in
      for (key, value) in object.members {
        text(key.stringBytes ?? [], to: &body)
        write(value, depth: depth + 1, to: &body)
      }
    }
  }

  private static func text(_ bytes: some Collection<UInt8>, to writer: inout WireWriter) {
    writer.byte(Shape.text.rawValue)
    writer.raw(bytes)
  }

  private static func group(
    _ shape: Shape, _ opening: String, _ closing: String, to writer: inout WireWriter,
    parts: (inout WireWriter) -> Void
  ) {
    var body = WireWriter()
    body.text(opening)
    body.text(closing)
    parts(&body)
    writer.byte(shape.rawValue)
    writer.raw(body.bytes)
  }
}
