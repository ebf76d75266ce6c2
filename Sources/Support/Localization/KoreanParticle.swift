/// Chooses the form of a Korean particle, which depends on whether the word before it ends in a consonant.
enum KoreanParticle {
  /// The last sound of a word. ㄹ counts as a vowel before 로, and as a consonant elsewhere.
  private enum Ending { case vowel, rieul, consonant }

  private static let forms: [(written: String, afterConsonant: String, afterVowel: String)] = [
    ("이(가)", "이", "가"), ("을(를)", "을", "를"), ("은(는)", "은", "는"), ("과(와)", "과", "와"), ("(으)로", "으로", "로"),
  ]

  /// A piece of a translation with the right form of each of its particles. `before` is the text that precedes it.
  static func resolved(_ text: Substring, after before: String) -> String {
    guard text.utf8.contains(UInt8(ascii: "(")) else { return String(text) }
    var (result, rest) = ("", text)
    while !rest.isEmpty {
      guard let form = forms.first(where: { rest.hasPrefix($0.written) }) else {
        result.append(rest.removeFirst())
        continue
      }
      let ending = ending(of: spokenPart(of: before + result))
      let isVowel = ending == .vowel || ending == .rieul && form.afterVowel == "로"
      result += isVowel ? form.afterVowel : form.afterConsonant
      rest.removeFirst(form.written.count)
    }
    return result
  }

  private static func isSpoken(_ character: Character) -> Bool {
    character.isLetter || character.isNumber || character == "%"
  }

  /// The text up to the word that a particle agrees with: without final punctuation, colours and remarks in parentheses.
  private static func spokenPart(of text: String) -> Substring {
    var rest = Substring(text.utf8.contains(0x1B) ? text.replacing(/\e\[\d+m/, with: "") : text)
    while let last = rest.last, !isSpoken(last) {
      rest = last == ")" ? beforeParentheses(rest) ?? rest.dropLast() : rest.dropLast()
    }
    return rest
  }

  /// What precedes the parentheses that end a text; nil if no word does.
  private static func beforeParentheses(_ text: Substring) -> Substring? {
    var (rest, depth) = (text, 0)
    while let last = rest.popLast() {
      depth += last == ")" ? 1 : last == "(" ? -1 : 0
      if depth == 0 { break }
    }
    return rest.contains(where: isSpoken) ? rest : nil
  }

  private static func ending(of text: Substring) -> Ending {
    guard let last = text.last, let scalar = last.unicodeScalars.last else { return .vowel }
    if (0xAC00...0xD7A3).contains(scalar.value) {
      // Unicode orders the syllables by their 28 finals: 0 is none, and 8 is ㄹ.
      let final = (scalar.value - 0xAC00) % 28
      return final == 0 ? .vowel : final == 8 ? .rieul : .consonant
    }
    let word = String(text.reversed().prefix { $0.isASCII && $0.isLetter }.reversed())
    if word.count > 1, last.isLowercase { return ending(ofEnglish: word.lowercased()) }
    // Digits, single letters and acronyms are read by their names.
    return "178lLrR".contains(last) ? .rieul : "036mMnN".contains(last) ? .consonant : .vowel
  }

  /// Estimates from the spelling how a word is written in Hangul: commit is 커밋, but request is 리퀘스트.
  private static func ending(ofEnglish word: String) -> Ending {
    if ["l", "le"].contains(where: word.hasSuffix) { return .rieul }
    if ["m", "me", "n", "ne", "ng", "ck", "out", "oup", "ook"].contains(where: word.hasSuffix) {
      return .consonant
    }
    // A stop after a short vowel closes the syllable.
    let vowels = word.dropLast().reversed().prefix { "aeiou".contains($0) }
    return vowels.count == 1 && ["b", "c", "k", "p", "t"].contains(where: word.hasSuffix)
      ? .consonant : .vowel
  }
}
