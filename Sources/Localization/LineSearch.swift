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
    /// Whether one entry explains the part so well that no other way needs to be tried.
    var isCertain = false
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
      return Cover(score: 4 * part.range.count - 1, text: exact, hasEnglish: false, isCertain: true)
    }
    var best = Cover(score: 0, text: english, hasEnglish: hasPhrase(in: part.range))
    stepsLeft -= 1
    guard stepsLeft > 0, line[part.range].contains(where: \.isLetter) else { return best }
    for other in matches(of: part) where other.score > best.score { best = other }
    if !best.isCertain {
      for other in trimmed(part) + splits(of: part) where other.score > best.score { best = other }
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
        if let match = match(template, ranges) { found.append(match) }
      }
    }
    return found
  }

  /// An entry with its values at these places; nil if they cannot be its values.
  private mutating func match(_ template: Template, _ ranges: [Range<Int>]) -> Cover? {
    var match = Cover(
      score: 4 * template.weight - 1, text: "", hasEnglish: false, isCertain: !template.isWeak)
    var values: [(raw: String, translated: String)] = []
    for (index, range) in ranges.enumerated() {
      // In "n{0}", the value is a number.
      let isName =
        template.literals[index].split(separator: 32).last?.count == 1
        && template.literals[index].last?.isLetter == true
      guard hasBalancedBrackets(range), !(isName && line[range].contains(32)) else { return nil }
      let isRaw = template.rawValues.contains(index)
      let value =
        isRaw
        ? Cover(score: 4 * detailLength(in: range), text: "", hasEnglish: false)
        : cover(Part(range: range, allowsWeakEntries: true))
      // A value rarely spans what would otherwise be two messages.
      let spans = !value.isCertain && hasSeparator(range, isRaw: isRaw)
      if template.isWeak && (spans || value.hasEnglish) { return nil }
      match.score += value.score - (spans ? 12 : 0) - (template.isWeak ? value.score / 8 : 0)
      match.hasEnglish = match.hasEnglish || value.hasEnglish
      if spans || value.hasEnglish { match.isCertain = false }
      values.append((text(range), value.text))
    }
    match.text = template.filled(with: values)
    return match
  }

  /// The first few ways in which the inner literals divide a range into values.
  private func placements(of literals: ArraySlice<[UInt8]>, in range: Range<Int>) -> [[Range<Int>]] {
    guard let literal = literals.first else { return [[range]] }
    // Between two adjacent values, any word may be the first of the second.
    let cuts = (range.lowerBound...range.upperBound).lazy.filter { [line] cut in
      cut + literal.count <= range.upperBound && line.has(literal, at: cut)
        && (!literal.isEmpty || cut == range.upperBound || !line[cut].isLetterOrDigit)
    }
    return cuts.prefix(10).flatMap { cut in
      placements(of: literals.dropFirst(), in: cut + literal.count..<range.upperBound).prefix(8)
        .map { [range.lowerBound..<cut] + $0 }
    }
  }

  /// The length of a message's detail in parentheses. It counts as covered, so that no entry competes for the words in it.
  private func detailLength(in range: Range<Int>) -> Int {
    line[range].last == UInt8(ascii: ")") ? line[range].drop { $0 != UInt8(ascii: "(") }.count : 0
  }

  private func hasBalancedBrackets(_ range: Range<Int>) -> Bool {
    line[range].count { $0 == UInt8(ascii: "(") } == line[range].count { $0 == UInt8(ascii: ")") }
  }

  /// Whether a new message may begin in the range, outside parentheses. A comma before a name only continues a list.
  private func hasSeparator(_ range: Range<Int>, isRaw: Bool) -> Bool {
    var depth = 0
    for index in range.dropLast() {
      depth += line[index] == UInt8(ascii: "(") ? 1 : line[index] == UInt8(ascii: ")") ? -1 : 0
      guard depth == 0, line[index + 1] == 32 else { continue }
      switch Unicode.Scalar(line[index]) {
      case ".", ";", ":", " ": return true
      // The last bytes of "→" and "·".
      case "\u{92}", "\u{B7}":
        if index > range.lowerBound, line[index - 1] == 0x86 || line[index - 1] == 0xC2 { return true }
      case ",":
        let word = line[index + 2..<range.upperBound].prefix { $0.isLetterOrDigit }
        if !isRaw && (word.allSatisfy(\.isLetter) || word.first?.isLetter == false) { return true }
      default: break
      }
    }
    return false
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
