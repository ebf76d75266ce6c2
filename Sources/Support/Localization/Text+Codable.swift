import Foundation

extension Text: Codable {
  /// How an encoder writes messages.
  public enum Encoding: Sendable {
    /// As English strings. This is the default, because scripts read them.
    case english
    /// As strings in the selected language, for a page.
    case localized
    /// As `[template, argument…]`, so that they can be translated later. A sequence has `null` for its template.
    case templates
  }

  fileprivate static let encodingKey: CodingUserInfoKey? = CodingUserInfoKey(rawValue: "textEncoding")

  /// Reads any encoding. A string has no template, and stays as it is in every language.
  public init(from decoder: any Decoder) throws {
    guard var list = try? decoder.unkeyedContainer() else {
      self.init(verbatim: try decoder.singleValueContainer().decode(String.self))
      return
    }
    let template = try list.decode(String?.self)
    var parts: [Text] = []
    while !list.isAtEnd { parts.append(try list.decode(Text.self)) }
    self.init(content: template.map { .template($0, arguments: parts) } ?? .sequence(parts))
  }

  /// Writes the message in the encoder's `Encoding`.
  public func encode(to encoder: any Encoder) throws {
    func write(_ template: String?, _ parts: [Text]) throws {
      var list = encoder.unkeyedContainer()
      try list.encode(template)
      try list.encode(contentsOf: parts)
    }
    switch (Self.encodingKey.flatMap { encoder.userInfo[$0] as? Encoding } ?? .english, content) {
    case (.english, _), (.templates, .verbatim): try english.encode(to: encoder)
    case (.localized, _): try localized.encode(to: encoder)
    case (.templates, .template(let template, let arguments)): try write(template, arguments)
    case (.templates, .sequence(let parts)): try write(nil, parts)
    }
  }
}

extension JSONEncoder {
  /// Creates an encoder with sorted keys that writes messages in an encoding.
  public convenience init(texts encoding: Text.Encoding) {
    self.init()
    outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    if let key = Text.encodingKey { userInfo[key] = encoding }
  }
}
