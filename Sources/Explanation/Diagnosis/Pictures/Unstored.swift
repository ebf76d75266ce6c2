/// A value that only a live run has. It is left out of JSON and of comparisons, and is nil in a decoded picture.
@propertyWrapper
package struct Unstored<Value: Sendable>: Sendable, Hashable, Codable {
  /// The value, if there is one.
  package var wrappedValue: Value?

  /// Wraps a value.
  package init(wrappedValue: Value?) { self.wrappedValue = wrappedValue }
  /// Reads nothing.
  package init(from decoder: any Decoder) {}
  /// Writes nothing.
  package func encode(to encoder: any Encoder) {}
  /// Always true.
  package static func == (first: Self, second: Self) -> Bool { true }
  /// Hashes nothing.
  package func hash(into hasher: inout Hasher) {}
}

extension KeyedEncodingContainer {
  mutating func encode<Value>(_ value: Unstored<Value>, forKey key: Key) {}
}

extension KeyedDecodingContainer {
  func decode<Value>(_ type: Unstored<Value>.Type, forKey key: Key) -> Unstored<Value> {
    Unstored(wrappedValue: nil)
  }
}
