import GradebookDatabase
import Platform
import Rosters

extension OpenGradebook {
  /// Changes a student's id, and returns the line to print. The same student under the new id is merged with the old one.
  package func changeID(of word: String, to id: String, reason: String) throws -> String {
    let all = try gradebook.students()
    let other = try (all + gradebook.removedStudents()).first { $0.id.lowercased() == id.lowercased() }
    if let other, other.id == id, other.otherIDs[.former] == word, !all.contains(where: { $0.id == word }) {
      return "\(other.label) has this id already."
    }
    let old = try student(word, among: all)
    guard old.id != id else { return "\(old.label) has this id already." }
    guard Roster.isUsable(id: id) else {
      throw UsageError("the id \"\(id.prefix(60))\" cannot be used as a file name")
    }
    var new = old
    if let other, other != old {
      let isSame =
        old.id.hasPrefix(Student.guestPrefix) || other.name + other.email == "" || old.name + old.email == ""
        || (!old.email.isEmpty && old.email.lowercased() == other.email.lowercased())
      guard isSame, other.id == id else {
        throw UsageError(
          "\(other.label) has this id, and not the e-mail address of \(old.label). Change that student's id first"
        )
      }
      new = old.updated(from: other)
    }
    (new.id, new.otherIDs[.former], new.otherIDs[.university]) = (id, old.id, nil)
    try gradebook.changeID(of: old, to: new, reason: reason)
    return "\(old.label) is now \(id), with all records. Files with the old id still match."
  }
}
