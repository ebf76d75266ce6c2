import Foundation
import GradebookDatabase
import Platform
import Submissions

/// The students of a class, indexed by everything that can identify one. Every look-up takes constant time.
package struct StudentDirectory {
  /// A kind of identifier.
  package enum Key: Hashable {
    case id, email, login, canvas, moodle, team
    /// A numeric id without its leading zeros.
    case number
    /// A whole name, in any order that a platform uses.
    case name
    /// Two words of a longer name.
    case partOfName
  }

  package let students: [Student]
  private var indexes: [Key: [String: [Int]]] = [:]

  package init(_ students: [Student]) {
    self.students = students
    let current = Set(students.flatMap { [$0.id, $0.universityID] })
    for (position, student) in students.enumerated() {
      let ids =
        [student.id, student.universityID]
        + [student.otherIDs[.former]].compactMap { $0 }.filter { !current.contains($0) }
      let words = Self.words(of: student.name)
      let keys: [(Key, [String?])] = [
        (.id, ids), (.number, ids.map(Self.withoutZeros)), (.email, [student.email]),
        (
          .login,
          [student.otherIDs[.login], student.otherIDs[.github], String(student.email.prefix { $0 != "@" })]
        ),
        (.canvas, [student.otherIDs[.canvas]]), (.moodle, [student.otherIDs[.moodle]]),
        (.team, [TeamName.mayMeanNone(student.team) ? nil : Self.words(of: student.team).joined()]),
        (.name, Self.spellings(of: words)),
        (
          .partOfName,
          words.count > 2 ? words.flatMap { first in words.filter { $0 != first }.map { first + $0 } } : []
        ),
      ]
      for (key, values) in keys {
        for value in Set(values.compactMap { $0.map(EntryName.folded) }) where !value.isEmpty {
          indexes[key, default: [:]][value, default: []].append(position)
        }
      }
    }
  }

  /// The students who have this identifier, in any letter case.
  package func students(_ key: Key, _ value: String?) -> [Student] {
    value.flatMap { indexes[key]?[EntryName.folded($0)] }?.map { students[$0] } ?? []
  }

  /// The student with an id from the gradebook, who need not be on a roster.
  package func student(withID id: String) -> Student {
    let found = students(.id, id)
    return found.first { $0.id == id } ?? found.first ?? Student(id: id)
  }

  /// The students of this name, with the given name first or last, and with or without spaces and accents.
  package func students(named name: String) -> [Student] {
    Self.rotations(of: Self.words(of: name)).flatMap { students(.name, $0) }.uniqued()
  }

  /// The students whose name has more or fewer words than this one, but otherwise fits.
  package func students(namedLike name: String) -> [Student] {
    let words = Self.words(of: name)
    guard let first = words.first, let last = words.last else { return [] }
    return (students(.partOfName, words.joined()) + students(.name, first + last)).uniqued()
  }

  /// The students whose numeric id differs from this one only in leading zeros, which spreadsheets drop.
  package func students(numbered id: String) -> [Student] { students(.number, Self.withoutZeros(id)) }

  /// The members of the team of this name.
  package func team(_ name: String) -> [Student] { students(.team, Self.words(of: name).joined()) }

  /// The one student that a row of another roster describes.
  func student(sameAs other: Student) -> Student? {
    let named = students(named: other.name)
    if let student = students(.id, other.id).only {
      // An id that was corrected may be another student's real one.
      let isSame =
        named.contains(student) || students(.email, other.email).contains(student) || other.name.isEmpty
      if isSame || student.otherIDs[.former] != other.id { return student }
    }
    if let student = students(numbered: other.id).only, named.contains(student) { return student }
    if let student = students(.canvas, other.otherIDs[.canvas]).only { return student }
    if let student = students(.id, other.otherIDs[.canvas]).only, named.contains(student) { return student }
    // Two different ids from the university are two students, whatever else they share.
    let logins = [other.otherIDs[.login], other.otherIDs[.github]].flatMap { login in
      students(.id, login) + students(.login, login).filter { $0.otherIDs.values.contains(login ?? "") }
    }
    let sameAccount = (students(.email, other.email) + students(.id, other.email) + logins).uniqued()
    if let student = sameAccount.only {
      return other.hasSubstituteID || student.hasSubstituteID || other.substituteIDs.contains(student.id)
        ? student : nil
    }
    guard other.hasSubstituteID, let student = named.only, student.email.isEmpty || other.email.isEmpty else {
      return nil
    }
    return student
  }

  /// The one student that a row of a table of times, a worksheet or Gradescope's metadata describes.
  package func student(describedBy other: Student) -> Student? {
    let found = [
      students(.id, other.id), students(.canvas, other.otherIDs[.canvas]), students(.email, other.email),
      students(.email, other.id), students(.canvas, other.id), students(numbered: other.id),
      students(.login, other.id),
      students(.id, other.email), students(.id, other.otherIDs[.login]),
      students(.login, other.otherIDs[.login]),
      students(.id, other.otherIDs[.github]), students(.login, other.otherIDs[.github]),
      students(.moodle, other.otherIDs[.moodle]),
    ]
    return found.lazy.compactMap(\.only).first
  }

  /// Matches each row with a student: by an identifier, or else by a name that no other row or student has.
  package func students(describedBy rows: [Student]) -> [Student?] {
    let byIdentifier = rows.map(student(describedBy:))
    let taken = Set(byIdentifier.compactMap { $0?.id })
    let byName = zip(rows, byIdentifier).map { row, found in
      found == nil ? students(named: row.name).only.flatMap { taken.contains($0.id) ? nil : $0 } : nil
    }
    let claims = Dictionary(
      zip(byName, rows).compactMap { student, row in student.map { ($0.id, Set([row])) } }
    ) { $0.union($1) }
    return zip(byIdentifier, byName).map { $0 ?? $1.flatMap { claims[$0.id]?.count == 1 ? $0 : nil } }
  }

  private static func withoutZeros(_ id: String) -> String? {
    id.allSatisfy(\.isNumber) ? String(id.drop { $0 == "0" }) : nil
  }

  /// The words of a name without case, accents and punctuation, all of which platforms drop.
  private static func words(of name: String) -> [String] {
    let plain = name.decomposedStringWithCanonicalMapping.unicodeScalars.filter {
      !(0x300...0x36F).contains($0.value)
    }
    return String(plain).split { $0.isWhitespace || $0 == "," || $0 == "_" }.prefix(8)
      .map { EntryName.folded(TableColumn.normalized($0)) }.filter { !$0.isEmpty }
  }

  private static func rotations(of words: [String]) -> [String] {
    words.indices.map { (words[$0...] + words[..<$0]).joined() }
  }

  /// Korean rosters tell namesakes apart with a suffix, "김민수A", which platforms do not have.
  private static func spellings(of words: [String]) -> [String] {
    let whole = words.joined().unicodeScalars
    let korean = whole.prefix(while: \.isHangul)
    return rotations(of: words)
      + (korean.count >= 2 && whole.count - korean.count == 1 ? [String(korean)] : [])
  }
}

extension [Student] {
  /// The student, if there is exactly one.
  package var only: Student? { count == 1 ? first : nil }

  /// Each student once, in the order of first appearance.
  package func uniqued() -> [Student] {
    var seen: Set<String> = []
    return filter { seen.insert($0.id).inserted }
  }
}
