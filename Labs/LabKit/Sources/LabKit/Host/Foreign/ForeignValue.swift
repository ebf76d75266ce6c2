/// A foreign runtime's description of a value. It reflects like a Swift value, but is written in its own language's notation.
///
/// Children are read on demand: an inspection skips those whose bytes have not changed.
struct ForeignValue: Equatable, CustomReflectable {
  private enum Shape: UInt8 { case text, list, set, dictionary, record, variant }

  private let shape: Shape
  private let body: ArraySlice<UInt8>

  /// Asks the runtime. The result is a `String` or a `ForeignValue`.
  static func described(by operation: ForeignRuntime.Operation, node: Int = 0, body: [UInt8] = []) -> Any {
    guard var result = ForeignRuntime.current?.call(operation, node: node, body: body) else { return "" }
    return values(in: ArraySlice(result.bytes())).first ?? ""
  }

  private static func values(in bytes: ArraySlice<UInt8>) -> [Any] {
    var reader = WireReader(bytes)
    var values: [Any] = []
    while let shape = (try? reader.byte()).flatMap(Shape.init), let body = try? reader.raw() {
      values.append(
        shape == .text ? String(decoding: body, as: UTF8.self) : ForeignValue(shape: shape, body: body))
    }
    return values
  }

  /// What its language writes before and after its parts: "Entry(" and ")".
  var brackets: (open: String, close: String) {
    var reader = WireReader(body)
    return ((try? reader.text()) ?? "", (try? reader.text()) ?? "")
  }

  var hasFields: Bool { shape == .record || shape == .variant }

  var customMirror: Mirror {
    var reader = WireReader(body)
    _ = (try? reader.raw(), try? reader.raw())
    let values = Self.values(in: body[reader.offset...])
    var pairs: [(key: Any, value: Any)] {
      stride(from: 1, to: values.count, by: 2).map { (values[$0 - 1], values[$0]) }
    }
    var fields: [Mirror.Child] { pairs.map { ($0.key as? String, $0.value) } }
    return switch shape {
    case .text, .list: Mirror(self, unlabeledChildren: values, displayStyle: .collection)
    case .set: Mirror(self, unlabeledChildren: values, displayStyle: .set)
    case .dictionary: Mirror(self, unlabeledChildren: pairs, displayStyle: .dictionary)
    case .record: Mirror(self, children: fields, displayStyle: .struct)
    case .variant: Mirror(self, children: fields, displayStyle: .enum)
    }
  }
}

extension ValueText {
  /// A foreign record: "Entry(term=1, command=None)".
  func text(ofRecord record: ForeignValue, depth: Int) -> String {
    record.brackets.open + fields(of: record, depth: depth).joined(separator: ", ") + record.brackets.close
  }

  /// What a foreign message carries besides its kind, from its description.
  func parts(ofForeignMessage message: Any) -> [String] {
    if let record = message as? ForeignValue, record.hasFields {
      return fields(of: record, depth: 0, except: "kind")
    }
    let text = text(of: message)
    return text.hasSuffix("()") ? [] : [text]
  }

  private func fields(of record: ForeignValue, depth: Int, except omitted: String = "") -> [String] {
    record.customMirror.children.filter { $0.label != omitted }.map {
      "\($0.label ?? "")=\(text(of: $0.value, depth: depth + 1))"
    }
  }
}
