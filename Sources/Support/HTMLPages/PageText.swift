import Foundation
import Localization

/// Makes words that a student's code has chosen safe to stand in a page, and visible as what they are.
package enum PageText {
  /// Longer texts are cut.
  static let longestText = 2_000

  /// A message in the user's language, escaped for HTML. A literal is a message, not data.
  package static func markup(_ text: Text) -> String { markup(text.localized) }

  /// Data, escaped for HTML.
  @_disfavoredOverload
  package static func markup(_ text: String) -> String {
    var result = ""
    for scalar in visible(text).unicodeScalars {
      switch scalar {
      case "<": result += "&lt;"
      case ">": result += "&gt;"
      case "&": result += "&amp;"
      case "\"": result += "&quot;"
      case "'": result += "&#39;"
      default: result.unicodeScalars.append(scalar)
      }
    }
    return result
  }

  /// A sentence as it stands between tags, with what it has between backticks set as code. If one of them has no partner,
  /// all stay as they are.
  package static func prose(_ text: Text) -> String {
    let escaped = markup(text.localized)
    let parts = escaped.split(separator: "`", omittingEmptySubsequences: false)
    guard !parts.count.isMultiple(of: 2) else { return escaped }
    return parts.enumerated().map { $0.isMultiple(of: 2) ? "\($1)" : "<code>\($1)</code>" }.joined()
  }

  /// Text whose invisible characters are shown by their numbers, cut if it is long.
  static func visible(_ text: String) -> String {
    var result = String.UnicodeScalarView()
    var count = 0
    for scalar in text.unicodeScalars {
      count += 1
      guard count <= longestText else { continue }
      if scalar != "\n", scalar.isHidden {
        result.append(contentsOf: name(of: scalar.value).unicodeScalars)
      } else {
        result.append(scalar)
      }
    }
    let marker = count > longestText ? cutMarker(for: count) : ""
    return String(result) + marker
  }

  /// A JSON document as it may stand in a script element, its texts visible and cut like those of `visible`.
  ///
  /// No `<` is left in it, so that no text can end the element or open a comment; outside texts JSON has none.
  package static func data(json: Data) throws -> String {
    // Parsing and writing the whole document takes about a second per megabyte, so only some literals are decoded.
    let decoder = JSONDecoder()
    let encoder = JSONEncoder(texts: .localized)
    var rest = ArraySlice(json)
    var result: [UInt8] = []
    while let literal = firstStringLiteral(in: rest) {
      result += rest[..<literal.startIndex]
      rest = rest[literal.endIndex...]
      if literal.count <= longestText, literal.allSatisfy(\.isPlainInPage) {
        result += literal
        continue
      }
      let text = visible(try decoder.decode(String.self, from: Data(literal)))
      // As bytes, because a combining mark would hide the "<" before it from a search for characters.
      let pieces = try Array(encoder.encode(text)).split(
        separator: UInt8(ascii: "<"), omittingEmptySubsequences: false)
      result += pieces.joined(separator: "\\u003c".utf8)
    }
    return String(decoding: result + rest, as: UTF8.self)
  }

  /// The first string of a JSON document, with its quotes.
  private static func firstStringLiteral(in json: ArraySlice<UInt8>) -> ArraySlice<UInt8>? {
    let quote = UInt8(ascii: "\"")
    guard let start = json.firstIndex(of: quote) else { return nil }
    var end = start + 1
    while end < json.endIndex, json[end] != quote { end += json[end] == UInt8(ascii: "\\") ? 2 : 1 }
    return json[start...].prefix(end + 1 - start)
  }

  private static func cutMarker(for count: Int) -> String {
    ("… (\(count - longestText) more characters)" as Text).localized
  }

  private static func name(of value: UInt32) -> String { "\\u{" + String(value, radix: 16) + "}" }
}

extension UInt8 {
  /// Printable ASCII that begins neither a tag nor an escape.
  fileprivate var isPlainInPage: Bool {
    (0x20...0x7E).contains(self) && self != UInt8(ascii: "<") && self != UInt8(ascii: "\\")
  }
}

extension Unicode.Scalar {
  /// Not to be seen, or steering how what follows is seen.
  fileprivate var isHidden: Bool {
    switch properties.generalCategory {
    case .control, .format, .lineSeparator, .paragraphSeparator, .privateUse, .unassigned, .surrogate: true
    default: false
    }
  }
}
