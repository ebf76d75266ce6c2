/// A foreign runtime's description of a value. It reflects like a Swift value, so screens show both in the same way.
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

  var customMirror: Mirror {
    let values = Self.values(in: body)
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
