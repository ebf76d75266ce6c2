extension Text: ExpressibleByStringInterpolation {
  /// Collects a literal's template and arguments.
  public struct StringInterpolation: StringInterpolationProtocol {
    fileprivate var template: String = ""
    fileprivate var arguments: [Text] = []

    /// Creates an empty template.
    public init(literalCapacity: Int, interpolationCount: Int) {
      template.reserveCapacity(literalCapacity + 3 * interpolationCount)
      arguments.reserveCapacity(interpolationCount)
    }

    /// Continues the template.
    public mutating func appendLiteral(_ literal: String) { template += literal }

    /// Adds an argument that is translated too.
    public mutating func appendInterpolation(_ text: Text) {
      template += "{\(arguments.count)}"
      arguments.append(text)
    }

    /// Adds data, or the message of a value that has one.
    // Without the attribute, the words in `\(isUp ? "up" : "down")` would be data.
    @_disfavoredOverload
    public mutating func appendInterpolation<Value>(_ value: Value) {
      appendInterpolation(Text(describing: value))
    }

    /// Adds a string as data.
    @_disfavoredOverload
    public mutating func appendInterpolation(_ value: String) { appendInterpolation(Text(verbatim: value)) }

    /// Adds a number.
    public mutating func appendInterpolation(_ value: Int) {
      appendInterpolation(Text(verbatim: String(value)))
    }
  }

  /// Creates a message without arguments.
  public init(stringLiteral template: String) { self.init(template: template) }

  /// Creates a message with arguments.
  public init(stringInterpolation parts: StringInterpolation) {
    self.init(template: parts.template, arguments: parts.arguments)
  }
}

extension DefaultStringInterpolation {
  /// Warns where a message would silently lose its template.
  @available(*, deprecated, message: "make the literal a Text, or use .localized or .english")
  public mutating func appendInterpolation(_ text: Text) { appendLiteral(text.english) }
}
