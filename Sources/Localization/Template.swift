import Foundation

/// A catalog entry: English text with placeholders `{0}`, `{1}`…, and its translation.
struct Template: Sendable {
  /// The English text between the placeholders, as UTF-8.
  let literals: [[UInt8]]
  /// The length of the English text, by which the better of two matches is chosen.
  let weight: Int
  /// Whether it has so few words that it could match text that is not ours.
  let isWeak: Bool
  /// The placeholders whose values are not translated.
  let rawValues: Set<Int>
  private let translation: String
  private let pairs: BytePairs

  init(english: String, translation: String) {
    var literals: [[UInt8]] = []
    var rest = Array(english.utf8)[...]
    while let hole = rest.firstRange(of: Array("{\(literals.count)}".utf8)) {
      literals.append(Array(rest[..<hole.lowerBound]))
      rest = rest[hole.upperBound...]
    }
    self.literals = literals + [Array(rest)]
    self.translation = translation
    rawValues = Set(literals.indices.filter { translation.utf8.firstRange(of: "{\($0):raw}".utf8) != nil })
    pairs = BytePairs(self.literals)
    weight = self.literals.reduce(0) { $0 + $1.count }
    isWeak = self.literals.reduce(0) { $0 + $1.split { !$0.isLetter }.count { $0.count > 1 } } < 2
  }

  /// Whether the literals occur in the text in order, which any match in a part of it requires.
  func mayMatch(in text: [UInt8], with textPairs: BytePairs) -> Bool {
    guard pairs.isSubset(of: textPairs) else { return false }
    var start = 0
    for literal in literals {
      guard let found = text.index(of: literal, in: start..<text.count) else { return false }
      start = found + literal.count
    }
    return true
  }

  /// The translation with its values. `{0:raw}` takes a value as it was, and `{0}` its translation.
  func filled(with values: [(raw: String, translated: String)]) -> String {
    let parts = translation.components(separatedBy: "{")
    return parts.dropFirst().reduce(parts[0]) { text, part in
      guard let end = part.firstIndex(of: "}"), let index = Int(part.prefix { $0.isNumber }),
        values.indices.contains(index)
      else { return text + "{" + part }
      let filled = text + (part[..<end].hasSuffix(":raw") ? values[index].raw : values[index].translated)
      return filled + KoreanParticle.resolved(part[end...].dropFirst(), after: filled)
    }
  }
}

/// A Bloom filter of the pairs of adjacent bytes in some texts. It rules out most entries without a search.
struct BytePairs: Sendable {
  private var bits: SIMD8<UInt64> = .zero

  init(_ texts: [[UInt8]]) {
    for text in texts {
      for (first, second) in zip(text, text.dropFirst()) {
        let bit = (Int(first) * 37 + Int(second)) % 512
        bits[bit / 64] |= 1 << UInt64(bit % 64)
      }
    }
  }

  func isSubset(of other: BytePairs) -> Bool { bits & other.bits == bits }
}

extension UInt8 {
  var isLetterOrDigit: Bool { isLetter || (48...57).contains(self) }
  var isLetter: Bool { (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(self | 0x20) }
}

extension [UInt8] {
  /// Where some bytes first occur within a range.
  func index(of bytes: [UInt8], in range: Range<Int>) -> Int? {
    guard range.count >= bytes.count else { return nil }
    return (range.lowerBound...range.upperBound - bytes.count).first { has(bytes, at: $0) }
  }

  func has(_ bytes: [UInt8], at start: Int) -> Bool {
    start >= 0 && start + bytes.count <= count && bytes.indices.allSatisfy { self[start + $0] == bytes[$0] }
  }
}
