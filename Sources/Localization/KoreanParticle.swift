/// Chooses the form of a Korean particle, which depends on whether the word before it ends in a consonant.
enum KoreanParticle {
  private static let forms: [(written: String, afterConsonant: String, afterVowel: String)] = [
    ("이(가)", "이", "가"), ("을(를)", "을", "를"), ("은(는)", "은", "는"), ("과(와)", "과", "와"), ("(으)로", "으로", "로"),
  ]
  /// The number of the final consonant ㄹ in Unicode's Hangul syllables.
  private static let rieul: UInt32 = 8

  /// The text with the right form of the particle that it begins with, if it has one.
  static func resolved(_ text: Substring, after word: String) -> String {
    if text.first == "\"" { return "\"" + resolved(text.dropFirst(), after: word) }
    guard let form = forms.first(where: { text.hasPrefix($0.written) }),
      let last = word.unicodeScalars.last(where: { $0.properties.isAlphabetic || ("0"..."9").contains($0) })
    else { return String(text) }
    let final = finalConsonant(of: last)
    let isVowel = final == 0 || final == rieul && form.afterVowel == "로"
    return (isVowel ? form.afterVowel : form.afterConsonant) + text.dropFirst(form.written.count)
  }

  /// 0 for none. Digits and Latin letters count as they are read aloud.
  private static func finalConsonant(of scalar: Unicode.Scalar) -> UInt32 {
    if (0xAC00...0xD7A3).contains(scalar.value) { return (scalar.value - 0xAC00) % 28 }
    return "178lL".unicodeScalars.contains(scalar) ? rieul : "036mnMN".unicodeScalars.contains(scalar) ? 1 : 0
  }
}
