/// A value in extensible data notation, the format in which Jepsen writes its histories.
public enum EDN: Sendable, Hashable {
  /// `nil`.
  case nothing
  case integer(Int)
  case string(String)
  /// A keyword, without its colon.
  case keyword(String)
  /// A symbol, Boolean, character or other number, as it is written.
  case atom(String)
  /// A vector or a list.
  case vector([EDN])
  case set([EDN])
  /// Keys and values in turn.
  case map([EDN])

  /// Creates a string, or `nil`.
  public init(_ text: String?) { self = text.map(EDN.string) ?? .nothing }

  /// The elements of a vector of two.
  var pair: (first: EDN, second: EDN)? {
    guard case .vector(let elements) = self, elements.count == 2 else { return nil }
    return (elements[0], elements[1])
  }

  /// The elements of a vector or a set.
  var elements: [EDN]? {
    switch self {
    case .vector(let elements), .set(let elements): elements
    default: nil
    }
  }

  /// The entries of a map.
  var entries: [(key: EDN, value: EDN)]? {
    guard case .map(let elements) = self else { return nil }
    return stride(from: 1, to: elements.count, by: 2).map { (elements[$0 - 1], elements[$0]) }
  }

  /// The text without a keyword's colon, which is the same in EDN and in JSON, where keywords and keys are strings.
  var name: String? { text.map { String($0.trimmingPrefix(":")) } }

  /// A whole number, also as a database driver may return it: `5.0` or `5M`.
  var wholeNumber: Int? {
    switch self {
    case .integer(let number): number
    case .atom(let word): Double(word.last == "M" ? word.dropLast() : word[...]).flatMap(Int.init(exactly:))
    default: nil
    }
  }

  /// A text that two values share only if they are equal. The order within sets and maps does not matter.
  var literal: String {
    switch self {
    case .vector(let elements): "[" + elements.map(\.literal).joined(separator: " ") + "]"
    case .set(let elements): "#{" + elements.map(\.literal).sorted().joined(separator: " ") + "}"
    case .map:
      "{" + (entries ?? []).map { "\($0.literal) \($1.literal)" }.sorted().joined(separator: ", ") + "}"
    default: description
    }
  }

  /// The value as a key's name. A string keeps its quotation marks if it would look like a number, keyword or collection.
  var keyName: String {
    guard case .string(let text) = self, let first = text.utf8.first,
      !"0123456789-:[{#\"".utf8.contains(first),
      !["nil", "true", "false"].contains(text)
    else { return literal }
    return text
  }

  /// A string's content, or any other value as it is written. It is nil for `nil`.
  var text: String? {
    if case .string(let text) = self { text } else { self == .nothing ? nil : description }
  }
}

extension EDN: CustomStringConvertible {
  /// The value as it is written.
  public var description: String {
    switch self {
    case .nothing: "nil"
    case .integer(let number): String(number)
    case .string(let text): "\"" + text.unicodeScalars.map(Self.escaped).joined() + "\""
    case .keyword(let name): ":" + name
    case .atom(let word): word
    case .vector(let elements): "[" + Self.joined(elements) + "]"
    case .set(let elements): "#{" + Self.joined(elements) + "}"
    case .map(let elements): "{" + Self.joined(elements) + "}"
    }
  }

  private static func joined(_ elements: [EDN]) -> String {
    elements.map(\.description).joined(separator: " ")
  }

  private static func escaped(_ scalar: Unicode.Scalar) -> String {
    switch scalar {
    case "\"", "\\": "\\\(scalar)"
    case "\n": "\\n"
    case "\r": "\\r"
    case "\t": "\\t"
    default: String(scalar)
    }
  }
}
