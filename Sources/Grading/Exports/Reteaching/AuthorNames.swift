import Foundation
import GradebookDatabase

/// The words in some students' names and ids.
struct AuthorNames {
  /// How many parts of an identifier one name can span, as "McDonald" spans two.
  private static let maxParts: Int = 5

  private var words: Set<String> = []

  init(_ students: [Student]) {
    for student in students {
      for text in [student.id, student.name, String(student.email.prefix { $0 != "@" })]
        + student.otherIDs.values
      {
        let own = Self.words(in: text).map(Self.folded)
        words.formUnion(own + [own.joined(), own.reversed().joined()])
      }
    }
    // Very short ones identify nobody.
    words = words.filter { $0.utf8.count >= ($0.allSatisfy(\.isNumber) ? 5 : 3) }
  }

  /// Whether any is a whole word of the texts, also within an identifier: "Tim" is in `TimVote` and `tim_vote`, but not in `timer`.
  func occur(in texts: [String]) -> Bool {
    // Korean attaches particles to a name, and Chinese has no spaces.
    let caseless = words.filter { $0.contains { $0.isLetter && !$0.isCased } }
    return Set(Set(texts).flatMap(Self.words)).contains { word in
      let parts = Self.parts(of: word).map(Self.folded)
      return caseless.contains { word.contains($0) }
        || parts.indices.contains { start in
          (1...Self.maxParts).contains { words.contains(parts[start...].prefix($0).joined()) }
        }
    }
  }

  private static func words(in text: String) -> [Substring] { text.split { !$0.isLetter && !$0.isNumber } }

  private static func parts(of word: Substring) -> [Substring] {
    word.matches(of: /\p{Lu}?\p{Ll}+|\p{Lu}+(?!\p{Ll})|\p{N}+/).map(\.output)
  }

  private static func folded(_ word: Substring) -> String {
    word.lowercased().folding(options: .diacriticInsensitive, locale: nil)
  }
}
