import Foundation
import Platform

/// The codes that people type, and the tokens that programs send.
package enum Secrets {
  /// Crockford's base 32, which has no I, L, O or U.
  private static let alphabet: [Character] = Array("0123456789ABCDEFGHJKMNPQRSTVWXYZ")

  /// A new code of 50 random bits, such as `7K2MD-9XQ4R`.
  package static func newCode() -> String { random(length: 5) + "-" + random(length: 5) }

  /// A new token of 160 random bits.
  package static func newToken() -> String { random(length: 32).lowercased() }

  /// A typed code in its stored form. Case, spaces and dashes do not matter, and letters that look like digits are digits.
  package static func code(typedAs text: String) -> String {
    let characters = text.precomposedStringWithCompatibilityMapping.uppercased()
      .filter { $0.isLetter || $0.isNumber }.map { $0 == "O" ? "0" : "IL".contains($0) ? "1" : $0 }
    return String(characters.prefix(5)) + "-" + String(characters.dropFirst(5))
  }

  /// What is stored and compared in place of a token.
  package static func hash(_ token: String) -> String { SHA256.hexadecimal(token.utf8) }

  /// The standard generator reads the kernel's, which is fit for secrets.
  private static func random(length: Int) -> String {
    String((0..<length).map { _ in alphabet[Int.random(in: alphabet.indices)] })
  }
}
