import Foundation

extension String {
  /// Each match of an ICU pattern, followed by its groups. On whole pages, a Swift regex is many times slower.
  package func allMatches(of pattern: String) throws -> [[String]] {
    let text = NSString(string: self)
    return try NSRegularExpression(pattern: pattern, options: .anchorsMatchLines)
      .matches(in: self, range: NSRange(location: 0, length: text.length)).map { match in
        (0..<match.numberOfRanges).map(match.range(at:)).map {
          $0.location == NSNotFound ? "" : text.substring(with: $0)
        }
      }
  }
}
