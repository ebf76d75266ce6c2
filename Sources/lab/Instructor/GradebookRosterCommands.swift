import ArgumentParser
import Foundation
import Intake
import Records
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
    let gradebook = try rosters.isEmpty ? Gradebook(reading: options.file) : Gradebook(file: options.file)
    for roster in rosters { try roster.enrol(in: gradebook) }
    Screen.say(table: try gradebook.students().map { [$0.id, $0.details] })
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
    let open = try options.open()
    let student = try open.student(
      student, among: undo ? open.gradebook.removedStudents() : open.gradebook.students())
    try open.gradebook.setRemoved(!undo, student: student, reason: GradebookReason.needed(reason))
    Screen.say(Screen.harmless("\(student.label) is \(undo ? "back in" : "removed from") the class."))
  }
}

/// A roster that was named on the command line.
struct RosterFile {
  let path: String
  let roster: Roster
  private let content: Data

  init(_ path: String) throws {
    self.path = path
    content = try Roster.contents(ofFile: path)
    roster = try Roster(content, name: path)
  }

  func enrol(in gradebook: Gradebook) throws {
    for line in try roster.enrol(in: gradebook) { Screen.note(Screen.harmless(line)) }
    try gradebook.remember([InputFile.input(at: path, content: content, kind: InputFile.roster)])
  }
}
