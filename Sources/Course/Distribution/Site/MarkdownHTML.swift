import Foundation
import Platform

/// Converts Markdown to HTML with cmark-gfm, the renderer that GitHub uses.
package enum MarkdownHTML {
  private static let program: String = "cmark-gfm"

  /// Throws if the renderer is not installed.
  static func requireRenderer() throws(UsageError) {
    guard Tool.find(program) == nil else { return }
    throw UsageError("--site needs \(program). On Debian and Ubuntu: sudo apt-get install \(program)")
  }

  /// A page's body. Each heading has the id that GitHub gives it, and a comment stands in for each piece of raw HTML.
  package static func render(_ markdown: String) throws -> String {
    let file = FileManager.default.temporaryDirectory.appendingPathComponent("lab-page-\(UUID()).md")
    try Data(markdown.utf8).write(to: file)
    defer { try? FileManager.default.removeItem(at: file) }
    let extensions = ["table", "strikethrough", "autolink"].flatMap { ["--extension", $0] }
    var uses: [String: Int] = [:]
    return try Tool.output(of: [program] + extensions + [file.path])
      .replacingMatches(of: "<h([1-6])>(.*?)</h") { match in
        let id = try id(ofHeading: match[2])
        let earlier = uses[id, default: 0]
        uses[id] = earlier + 1
        return "<h\(match[1]) id=\"\(id)\(earlier == 0 ? "" : "-\(earlier)")\">\(match[2])</h"
      }
  }

  private static func id(ofHeading markup: String) throws -> String {
    try markup.lowercased().replacingMatches(of: #"<[^>]*>|&\w+;|[^\w -]"#) { _ in "" }.replacing(
      " ", with: "-")
  }
}

extension String {
  /// Replaces each match of an ICU pattern, which is many times faster than a Swift regex on whole pages.
  ///
  /// - Parameter replacement: Receives the match, and then its groups.
  package func replacingMatches(of pattern: String, with replacement: ([String]) throws -> String) throws
    -> String
  {
    let text = NSString(string: self)
    var (result, end) = ("", 0)
    for match in try NSRegularExpression(pattern: pattern).matches(
      in: self, range: NSRange(location: 0, length: text.length))
    {
      let groups = (0..<match.numberOfRanges).map(match.range(at:)).map {
        $0.location == NSNotFound ? "" : text.substring(with: $0)
      }
      result += text.substring(with: NSRange(location: end, length: match.range.location - end))
      result += try replacement(groups)
      end = match.range.upperBound
    }
    return result + text.substring(from: end)
  }
}
