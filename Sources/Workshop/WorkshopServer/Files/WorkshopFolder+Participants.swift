import Exports
import Foundation
import GradebookDatabase
import Platform
import TerminalOutput

/// Keeps the server's participants and their codes in step with the gradebook's students.
extension WorkshopFolder {
  /// Gives each student a code, and returns the room's code if the class has no roster.
  ///
  /// The table is written only when the codes have changed, so that an instructor's edits to it last.
  @discardableResult package func updateCodes(from gradebook: Gradebook) throws -> String? {
    let students = try gradebook.students()
    var participants = try participantsByStudent()
    if Set(participants.keys) != Set(students.map(\.id)) {
      try followChangedIDs(in: gradebook)
      let known = try participantsByStudent()
      // An id may have changed since the students were read.
      let new = try gradebook.students().map(\.id).filter { known[$0] == nil }
      for (areGuests, ids) in Dictionary(grouping: new, by: { $0.hasPrefix(Student.guestPrefix) }) {
        try store.add(students: ids, areGuests: areGuests)
      }
      participants = try participantsByStudent()
    }
    let entries = try Dictionary(students.map { ($0.id, try $0.rosterEntry()) }) { $1 }.filter {
      participants[$0]?.rosterEntry != $1
    }
    if !entries.isEmpty { try store.save(rosterEntries: entries) }

    var table = CommaSeparatedTable()
    table.add(["id", "name", "code"].map { .words($0) })
    for student in students {
      table.add([student.id, student.name, participants[student.id]?.code ?? ""].map { .words($0) })
    }
    let digest = Secrets.hash(table.text)
    if try store.value(of: .writtenCodes) != digest || !FileManager.default.fileExists(atPath: codesFile) {
      try writeCodes(table.text)
      try store.set(.writtenCodes, to: digest)
    }
    return try students.allSatisfy { participants[$0.id]?.isGuest == true } ? store.value(of: .roomCode) : nil
  }

  /// Adds the participants that an older gradebook lacks to the class again, if they or a teammate have joined or sent work.
  func restoreStudents(in gradebook: Gradebook) throws {
    let missing = try followChangedIDs(in: gradebook)
    guard !missing.isEmpty else { return }
    let active = Set(try store.activities().keys).union(try store.uploads().map(\.student))
    let teams = Set(missing.filter { active.contains($0.id) }.map(\.team)).subtracting([""])
    let restored = missing.filter { active.contains($0.id) || teams.contains($0.team) }
    guard !restored.isEmpty else { return }
    try gradebook.enrol(restored)
    Screen.warn(
      "The gradebook lacked \(restored.count.counted("participant")). Adding: \(restored.map(\.label).abbreviated())"
    )
  }

  /// Returns the participants that the gradebook does not know under any id.
  @discardableResult private func followChangedIDs(in gradebook: Gradebook) throws -> [Student] {
    let ids = Set(try (gradebook.students() + gradebook.removedStudents()).map(\.id))
    var missing: [Student] = []
    let participants = try participantsByStudent()
    for participant in participants.values.sorted(by: { $0.id < $1.id })
    where !ids.contains(participant.student) {
      let saved = participant.rosterEntry.flatMap {
        try? JSONDecoder().decode(Student.self, from: Data($0.utf8))
      }
      // A restored gradebook may be from before the id was corrected.
      let earlier = [saved?.id, saved?.otherIDs[.former]].compactMap(\.self).filter {
        participants[$0] == nil
      }
      if let id = try ([gradebook.currentID(for: participant.student)] + earlier).first(where: ids.contains) {
        try store.rename(participant, to: id)
      } else {
        var student = saved ?? Student(id: participant.student)
        student.id = participant.student
        missing.append(student)
      }
    }
    return missing
  }

  func participantsByStudent() throws -> [String: Participant] {
    Dictionary(try store.participants().map { ($0.student, $0) }) { $1 }
  }

  private func writeCodes(_ text: String) throws {
    let file = URL(fileURLWithPath: codesFile)
    // Excel needs the byte order mark to read names that are not ASCII.
    try NotWritable.writing(file) {
      try Data(((text.allSatisfy(\.isASCII) ? "" : "\u{FEFF}") + text).utf8).writePrivately(to: file)
    }
  }
}

extension Student {
  func rosterEntry() throws -> String {
    String(decoding: try JSONEncoder(texts: .english).encode(self), as: UTF8.self)
  }
}
