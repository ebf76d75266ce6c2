import CourseFiles
import CourseFolder
import Foundation
import Localization

/// Translates the messages of the steps' visible tests.
///
/// Those are plain assertions that students read and run with their usual tools, so only their English text arrives here.
package struct TestMessages {
  /// A message with values this long is cut anyway, and matching it would be slow.
  private static let maxLength: Int = 1_000

  private let translator: Translator

  /// Reads a language's catalog, if it has one.
  package init(_ language: CourseLanguage) throws {
    let file = try CourseFiles.folder().appendingPathComponent("Messages/tests.\(language.rawValue).po")
    let text = (try? String(contentsOf: file, encoding: .utf8)) ?? ""
    translator = Translator(language: language.rawValue, catalog: Catalog.entries(in: text))
  }

  /// The message as it is, if no template matches.
  package func translated(_ message: String) -> String { text(of: message).rendered(by: translator) }

  private func text(of message: String) -> Text {
    guard message.count <= Self.maxLength else { return Text(verbatim: message) }
    // The longest template is the most specific one.
    for template in translator.catalog.keys.sorted(by: { ($0.count, $0) > ($1.count, $1) }) {
      let literals = template.split(separator: /\{\d\}/, omittingEmptySubsequences: false).map(String.init)
      guard literals.allSatisfy({ $0.isEmpty || message.contains($0) }) else { continue }
      let pattern = literals.map(NSRegularExpression.escapedPattern).joined(separator: "(.*?)")
      let whole = NSString(string: message)
      guard
        let match = try? NSRegularExpression(pattern: "^\(pattern)$").firstMatch(
          in: message, range: NSRange(location: 0, length: whole.length))
      else { continue }
      let arguments = (1..<match.numberOfRanges).map { text(of: whole.substring(with: match.range(at: $0))) }
      return Text(template: template, arguments: arguments)
    }
    return Text(verbatim: message)
  }
}
