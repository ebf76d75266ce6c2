import Foundation
import GradebookDatabase
import Platform
import Rosters

/// The students that a freely chosen file name mentions, such as "week1_20271001", "김하늘(20271001)" or "raft-lab-sky-dev".
struct NameMentions {
  /// Students whose id or e-mail address is in the name.
  private(set) var byID: [Student] = []
  /// Students whose id is in the name, but for leading zeros.
  private(set) var byNumber: [Student] = []
  private(set) var byLogin: [Student] = []
  private(set) var byName: [Student] = []
  private(set) var byTeam: [Student] = []
  /// Students whose id or login is in the name, but is so short that it may be there by chance.
  private(set) var byChance: [Student] = []
  /// A number that is long enough for an id, and that no student has.
  private(set) var unknownID: String?

  private static let minLength = 4
  private static let maxWords = 6

  init(in text: String, _ directory: StudentDirectory) {
    let words = Self.words(in: text)
    var isUsed = [Bool](repeating: false, count: words.count)
    var short: [Student] = []
    // The longest match wins: "sky-dev" is not also "dev".
    for length in stride(from: min(Self.maxWords, words.count), through: 1, by: -1) {
      for start in 0...(words.count - length) where !isUsed[start..<start + length].contains(true) {
        let phrase = String(text[words[start].startIndex..<words[start + length - 1].endIndex])
        if take(phrase, directory, short: &short) {
          for index in start..<start + length { isUsed[index] = true }
        }
      }
    }
    let rest = words.indices.filter { !isUsed[$0] }.map { words[$0] }
    for word in rest {
      // "hw20271001", "20271001final"
      for digits in word.split(whereSeparator: { !$0.isNumber }) where digits.count >= 6 {
        if !take(String(digits), directory, short: &short) { unknownID = String(digits) }
      }
    }
    // A short id is confirmed by the student's name, or by the absence of other words.
    let isAlone =
      rest.allSatisfy { $0.lowercased().wholeMatch(of: /week[0-9]+|submission/) != nil } && byName.isEmpty
    byID = (byID + short.filter { isAlone || byName.contains($0) }).uniqued()
    byChance = short.filter { !byID.contains($0) }
  }

  private mutating func take(_ phrase: String, _ directory: StudentDirectory, short: inout [Student]) -> Bool
  {
    let ids = directory.students(.id, phrase) + directory.students(.email, phrase)
    let logins = directory.students(.login, phrase)
    let named = directory.students(named: phrase)
    let isShort = phrase.count < Self.minLength
    if !ids.isEmpty {
      if isShort { short += ids } else { byID += ids }
    } else if !isShort, case let numbered = directory.students(numbered: phrase), !numbered.isEmpty {
      byNumber += numbered
    } else if !logins.isEmpty {
      if isShort { short += logins } else { byLogin += logins }
    } else if !named.isEmpty {
      byName = (byName + named).uniqued()
    } else if !phrase.allSatisfy(\.isNumber), case let team = directory.team(phrase), !team.isEmpty {
      byTeam += team
    } else {
      return false
    }
    return true
  }

  /// Runs of letters and digits. A change between Korean and another script ends a word too: "20271001김하늘".
  private static func words(in text: String) -> [Substring] {
    text.split { !$0.isLetter && !$0.isNumber }.prefix(24).flatMap { run in
      var rest = run
      var words: [Substring] = []
      while let first = rest.first {
        let isKorean = { (character: Character) in character.unicodeScalars.allSatisfy(\.isHangul) }
        words.append(rest.prefix { isKorean($0) == isKorean(first) })
        rest = rest.dropFirst(words[words.count - 1].count)
      }
      return words
    }
  }
}
