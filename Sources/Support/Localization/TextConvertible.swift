/// A value, typically an error, that describes itself with a translatable message.
public protocol TextConvertible: CustomStringConvertible {
  /// The value for a person.
  var text: Text { get }
}

extension TextConvertible {
  /// The message in English.
  public var description: String { text.english }
}

extension Text {
  /// The message of a value that has one, or else its description as data.
  public init<Value>(describing value: Value) {
    self = value as? Text ?? (value as? any TextConvertible)?.text ?? Text(verbatim: "\(value)")
  }
}
