import ArgumentParser
import Foundation
import Intake
import Records
import Registrar
import Reports

struct GradebookRosterCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "roster", abstract: "Add rosters to the class, and list its students with all their ids.",
    discussion:
      "Rosters are cumulative: a student who is missing from a later roster stays in the class "
      + "until you run lab gradebook remove.")

  @OptionGroup var options: GradebookOptions
  @Argument(help: "CSV or xlsx tables, such as the exports of Canvas, Moodle or GitHub Classroom.")
  var tables: [String] = []

  func run() throws {
    let rosters = try tables.map(RosterFile.init)
    func list(_ gradebook: Gradebook) throws {
      Screen.say(table: try gradebook.students().map { [$0.id, $0.details] })
    }
    guard !rosters.isEmpty else { return try list(Gradebook(reading: options.file)) }
    try options.change(creates: true) { open in
      for roster in rosters { try roster.enrol(in: open.gradebook) }
      try list(open.gradebook)
      return []
    }
  }
}

struct GradebookRemoveCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "remove", abstract: "Remove a student from the class and its exports.",
    discussion: "The student's records are kept. Importing a roster does not restore the student; use --undo "
      + "for that.")

  @OptionGroup var options: GradebookOptions
  @Argument(help: "The student.") var student: String
  @Flag(help: "Restore a removed student.") var undo = false
  @Option(help: "The reason, which is kept in the log.") var reason: String?

  func run() throws {
    try options.change { open in
      let student = try open.student(
        student, among: undo ? open.gradebook.removedStudents() : open.gradebook.students())
      try open.gradebook.setRemoved(!undo, student: student, reason: GradebookReason.needed(reason))
      return ["\(student.label) is \(undo ? "back in" : "removed from") the class."]
    }
  }
}

struct GradebookRenameCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "rename", abstract: "Change a student's id.",
    discussion: """
      The student keeps all records, and files with the old id still match. If the class has the same student \
      under the new id already, the two become one.
      """)

  @OptionGroup var options: GradebookOptions
  @Argument(help: "The student.") var student: String
  @Argument(help: "The new id.") var id: String
  @Option(help: "The reason, which is kept in the log.") var reason: String?

  func run() throws {
    try options.change { [try $0.changeID(of: student, to: id, reason: GradebookReason.needed(reason))] }
  }
}
