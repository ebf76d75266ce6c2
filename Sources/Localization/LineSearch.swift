/// Finds the way to cover one line with catalog entries that leaves the least of it untranslated.
///
/// A part of the line is one entry, whose values are parts again, or two parts with a separator between them.
struct LineSearch {
  private struct Cover {
    /// The bytes that entries account for, less a little for each entry, so that one long entry wins over two short ones.
    var score: Int
    var text: String
    /// Whether the part still has a phrase in English.
    var hasEnglish: Bool
  }

  private struct Part: Hashable {
    let range: Range<Int>
    let allowsWeakEntries: Bool
  }

  /// Where messages are joined, with the text that stays on the left and what replaces the separator.
  private static let separators: [(bytes: [UInt8], kept: Int, replacement: String?)] =
    [". ", "? ", "! "].map { (Array($0.utf8), 1, nil) }
    + ["; ", ": ", ", ", " → ", "  ", " · ", " – ", " (", ") "].map { (Array($0.utf8), 0, nil) }
    + [(Array(" and ".utf8), 0, "and"), (Array(" or ".utf8), 0, "or")]
  /// What may surround a message, in the order in which it is tried.
  private static let prefixes: [[UInt8]] = [
    " ", ",", ";", ":", "(", "! ", "↑ ", "✘ ", "✔ ", "… ", "- ", "# ", "#", "**",
  ].map { Array($0.utf8) }
  private static let suffixes: [[UInt8]] = [" ", ",", ";", ":", ".", ")", " ✘", "**"].map { Array($0.utf8) }

  private let line: [UInt8]
  private let catalog: [String: String]
  private let templates: [Template]
  private var covers: [Part: Cover] = [:]
  /// Bounds the work on a line with very many separators. What is left then stays in English.
  private var stepsLeft = 60_000

  init(_ line: [UInt8], catalog: [String: String], templates: [Template]) {
    self.line = line
    self.catalog = catalog
    self.templates = templates
  }

  mutating func translation() -> String {
    // In a line that is partly translated, single English words are code that an earlier translation has kept.
    let hasHangul = line.contains { (0xEA...0xED).contains($0) }
    return cover(Part(range: 0..<line.count, allowsWeakEntries: !hasHangul)).text
  }

  private func text(_ range: Range<Int>) -> String { String(decoding: line[range], as: UTF8.self) }

  private mutating func cover(_ part: Part) -> Cover {
    if let known = covers[part] { return known }
    let english = text(part.range)
    if let exact = catalog[english], part.allowsWeakEntries || line[part.range].contains(32) {
      return Cover(score: 4 * part.range.count - 1, text: exact, hasEnglish: false)
    }
    var best = Cover(score: 0, text: english, hasEnglish: hasPhrase(in: part.range))
    stepsLeft -= 1
    guard stepsLeft > 0, line[part.range].contains(where: \.isLetter) else { return best }
    for other in matches(of: part) + trimmed(part) + splits(of: part) where other.score > best.score {
      best = other
    }
    covers[part] = best
    return best
  }

  /// Whether two words follow each other.
  private func hasPhrase(in range: Range<Int>) -> Bool {
    let isWord = line[range].split(separator: 32).map { $0.count > 1 && $0.allSatisfy(\.isLetter) }
    return zip(isWord, isWord.dropFirst()).contains { $0 && $1 }
  }

  // MARK: Entries

  private mutating func matches(of part: Part) -> [Cover] {
    var found: [Cover] = []
    for template in templates
    where part.range.count >= template.weight && (part.allowsWeakEntries || !template.isWeak) {
      guard let first = template.literals.first, let last = template.literals.last,
        line.has(first, at: part.range.lowerBound), line.has(last, at: part.range.upperBound - last.count)
      else { continue }
      let inner = part.range.lowerBound + first.count..<part.range.upperBound - last.count
      for ranges in placements(of: template.literals.dropFirst().dropLast(), in: inner)
      where !ranges.contains(part.range) {
        guard ranges.allSatisfy(hasBalancedBrackets) else { continue }
        let values = ranges.map { cover(Part(range: $0, allowsWeakEntries: true)) }
        let hasEnglish = values.contains(where: \.hasEnglish)
        if template.isWeak && (hasEnglish || ranges.contains(where: hasSeparator)) { continue }
        // A value rarely spans what would otherwise be two messages.
        let penalty = ranges.count(where: hasSeparator) * 12
        found.append(
          Cover(
            score: values.reduce(4 * template.weight - 1 - penalty) { $0 + $1.score },
            text: template.filled(with: zip(ranges, values).map { (text($0), $1.text) }),
            hasEnglish: hasEnglish))
      }
    }
    return found
  }

  /// The first few ways in which the inner literals divide a range into values.
  private func placements(of literals: ArraySlice<[UInt8]>, in range: Range<Int>) -> [[Range<Int>]] {
    guard let literal = literals.first else { return [[range]] }
    var all: [[Range<Int>]] = []
    var (start, tries) = (range.lowerBound, 0)
    while tries < 6, all.count < 12, start <= range.upperBound,
      let found = literal.isEmpty ? range.upperBound : line.index(of: literal, in: start..<range.upperBound)
    {
      all += placements(of: literals.dropFirst(), in: found + literal.count..<range.upperBound).map {
        [range.lowerBound..<found] + $0
      }
      (start, tries) = (found + 1, tries + 1)
    }
    return all
  }

  private func hasBalancedBrackets(_ range: Range<Int>) -> Bool {
    line[range].count { $0 == UInt8(ascii: "(") } == line[range].count { $0 == UInt8(ascii: ")") }
  }

  private func hasSeparator(_ range: Range<Int>) -> Bool {
    Self.strongSeparators.contains { line.index(of: $0, in: range) != nil }
  }

  private static let strongSeparators: [[UInt8]] = [". ", "; ", ": ", " → ", "  ", " · "].map {
    Array($0.utf8)
  }

  // MARK: Punctuation

  private mutating func trimmed(_ part: Part) -> [Cover] {
    let range = part.range
    var inner: [Range<Int>] = []
    if let prefix = Self.prefixes.first(where: {
      $0.count <= range.count && line.has($0, at: range.lowerBound)
    }) {
      inner.append(range.dropFirst(prefix.count))
    }
    if let suffix = Self.suffixes.first(where: {
      $0.count <= range.count && line.has($0, at: range.upperBound - $0.count)
    }) {
      inner.append(range.dropLast(suffix.count))
    }
    return inner.map { inner in
      var found = cover(Part(range: inner, allowsWeakEntries: part.allowsWeakEntries))
      found.text =
        text(range.lowerBound..<inner.lowerBound) + found.text + text(inner.upperBound..<range.upperBound)
      return found
    }
  }

  private mutating func splits(of part: Part) -> [Cover] {
    var found: [Cover] = []
    for start in part.range.dropFirst() where !line[start].isLetter && line[start - 1] != 32 {
      for (bytes, kept, replacement) in Self.separators
      where start + bytes.count <= part.range.upperBound && line.has(bytes, at: start) {
        let (end, next) = (start + kept, start + bytes.count)
        let left = cover(Part(range: part.range.lowerBound..<end, allowsWeakEntries: part.allowsWeakEntries))
        let right = cover(
          Part(range: next..<part.range.upperBound, allowsWeakEntries: part.allowsWeakEntries))
        let hasEnglish = left.hasEnglish || right.hasEnglish
        let word = hasEnglish || !part.allowsWeakEntries ? nil : replacement.flatMap { catalog[$0] }
        found.append(
          Cover(
            score: left.score + right.score + (word == nil ? 0 : 4),
            text: left.text + (word.map { " \($0) " } ?? text(end..<next)) + right.text,
            hasEnglish: hasEnglish))
      }
    }
    return found
  }
}
