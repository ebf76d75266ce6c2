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
    let document = withVisibleTexts(try JSONSerialization.jsonObject(with: json))
    let encoded = try JSONSerialization.data(
      withJSONObject: document, options: [.sortedKeys, .withoutEscapingSlashes])
    // As bytes, because a combining mark would hide the "<" before it from a search for characters.
    return String(decoding: encoded.replacing("<".utf8, with: "\\u003c".utf8), as: UTF8.self)
  }

  private static func withVisibleTexts(_ value: Any) -> Any {
    switch value {
    case let text as String: visible(text)
    case let list as [Any]: list.map(withVisibleTexts)
    case let object as [String: Any]: Dictionary(object.map { (visible($0), withVisibleTexts($1)) }) { $1 }
    default: value
    }
  }

  private static func cutMarker(for count: Int) -> String {
    ("… (\(count - longestText) more characters)" as Text).localized
  }

  private static func name(of value: UInt32) -> String { "\\u{" + String(value, radix: 16) + "}" }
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
