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
