/// A message for a person: an English template with its arguments, translated only when it is shown.
///
/// A literal is one template: `"n\(node) crashes"` is looked up as `n{0} crashes`. An argument that is a `Text` is translated
/// too. Every other argument is data, such as a command, a path or a student's name, and is never altered.
public struct Text: Sendable {
  enum Content: Sendable {
    case verbatim(String)
    case template(String, arguments: [Text])
    case sequence([Text])
  }

  let content: Content

  init(content: Content) { self.content = content }

  /// Creates a text that is the same in every language.
  public init(verbatim value: some StringProtocol) { content = .verbatim(String(value)) }

  /// Creates a message whose template comes from a file or another process. `{0}` stands for the first argument.
  public init(template: String, arguments: [Text] = []) {
    content = .template(template, arguments: arguments)
  }

  /// The message in English, for JSON, logs and instructors.
  public var english: String { rendered(by: nil) }

  /// The message in the selected language.
  public var localized: String { rendered(by: Language.translator, names: Language.codeNames) }

  /// Whether it shows nothing.
  public var isEmpty: Bool { english.isEmpty }

  /// The data in the message, in order. Rewording or translating a template does not change it.
  public var values: [String] {
    switch content {
    case .verbatim(let value): [value]
    case .template(_, let parts), .sequence(let parts): parts.flatMap(\.values)
    }
  }

  /// The same message with its data transformed, for example to remove control characters.
  public func mappingValues(_ transform: (String) -> String) -> Text {
    switch content {
    case .verbatim(let value): Text(verbatim: transform(value))
    case .template(let template, let arguments):
      Text(template: template, arguments: arguments.map { $0.mappingValues(transform) })
    case .sequence(let parts): Text(content: .sequence(parts.map { $0.mappingValues(transform) }))
    }
  }

  /// The same data with every template transformed.
  public func mappingTemplates(_ transform: (String) -> String) -> Text {
    switch content {
    case .verbatim: self
    case .template(let template, let arguments):
      Text(template: transform(template), arguments: arguments.map { $0.mappingTemplates(transform) })
    case .sequence(let parts): Text(content: .sequence(parts.map { $0.mappingTemplates(transform) }))
    }
  }

  /// One message after another. Each is translated by itself, so a sentence must not be split this way.
  public static func + (first: Text, second: Text) -> Text { Text(content: .sequence([first, second])) }

  /// Appends a message that is translated by itself.
  public static func += (first: inout Text, second: Text) { first = first + second }
}

extension Text: Hashable, CustomStringConvertible {
  /// Messages are equal if they read the same in English, so one that was stored as a string equals its original.
  public static func == (first: Text, second: Text) -> Bool { first.english == second.english }

  /// Hashes the English text.
  public func hash(into hasher: inout Hasher) { hasher.combine(english) }

  /// The message in English.
  public var description: String { english }
}

extension Sequence<Text> {
  /// The messages one after another, with punctuation between them.
  public func joined(by separator: String = "") -> Text {
    Text(content: .sequence(Array(map { [$0] }.joined(separator: [Text(template: separator)]))))
  }
}
