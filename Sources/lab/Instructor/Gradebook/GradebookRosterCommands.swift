import ArgumentParser
import Decisions
import Foundation
import GradebookDatabase
import Platform
import Rosters
import TerminalOutput
import WorkshopServer

struct GradebookRosterCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "roster", abstract: "Add rosters to the class, and list its students with all their ids.",
    discussion: """
      Rosters are cumulative: a student who is missing from a later roster stays in the class until you run \
      lab gradebook remove. New teams apply to the assignments that have no submission or mark yet, or to \
      those that you name.
      """)

  @OptionGroup var options: GradebookOptions
  @Argument(help: "CSV or xlsx tables, such as the exports of Canvas, Moodle or GitHub Classroom.")
  var tables: [String] = []
  @Option(
    help: ArgumentHelp(
      "The assignment that the teams are for. May be repeated. Without a table, its teams are listed.",
      valueName: "name"))
  var assignment: [String] = []
  @Flag(help: "Apply the teams of a roster that was added before, even if they have been replaced since.")
  var updateTeams: Bool = false

  func run() throws {
    let rosters = try tables.map(RosterFile.init)
    func list(_ students: [Student]) { Screen.say(table: students.map { [$0.id, $0.details] }) }
    func list(_ open: OpenGradebook) throws {
      let (students, teams) = (try open.gradebook.students(), try ClassTeams(open.gradebook))
      list(try assignment.last.map { teams.students(students, in: try open.assignment($0)) } ?? students)
    }
    guard !rosters.isEmpty else {
      guard assignment.count < 2, !updateTeams else { throw UsageError("name the table with the teams") }
      return try assignment.isEmpty ? list(Gradebook(reading: options.file).students()) : list(options.read())
    }
    try options.change(creates: true) { open in
      var lines: [String] = []
      let use: OpenGradebook.TeamUse =
        assignment.isEmpty
        ? (updateTeams ? .allRows : .changedRows) : .named(try assignment.map(open.assignment))
      // After the list, which may be long.
      defer { for line in lines { Screen.note(Text(verbatim: Screen.harmless(line))) } }
      for roster in rosters { lines += try open.enrol(roster, teams: use) }
      try list(open)
      return []
    }
  }
}

struct GradebookRemoveCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "remove", abstract: "Remove a student, or confirm that a part of the course is gone.",
    discussion: "The student's records are kept. Importing a roster does not restore the student; use --undo "
      + "for that.")

  @OptionGroup var options: GradebookOptions
  @Argument(help: "The student, or the name that the course no longer has.") var student: String
  @Flag(help: "What was removed from the course. To undo that, restore its files.") var part: Renaming.Kind?
  @Flag(help: "Restore a removed student.") var undo = false
  @Option(help: "The reason, which is kept in the log.") var reason: String?

  func run() throws {
    if let part {
      guard !undo else { throw UsageError("restore its files, and its records apply again") }
      return try options.follow(Renaming(part, from: student, to: nil), reason: reason)
    }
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
    commandName: "rename", abstract: "Change a student's id, or follow a new name in the course.",
    discussion: """
      The student keeps all records, and files with the old id still match. If the class has the same student \
      under the new id already, the two become one. A guest of lab serve can be merged with any student.

      After you rename an assignment with imported marks in course.yaml, this moves its marks: \
      lab gradebook rename --assignment report essay --reason "…"

      After you rename an exercise, a stage or a scenario, this carries its submissions and decisions over: \
      lab gradebook rename --stage LA LOCK --reason "…"
      """)

  @OptionGroup var options: GradebookOptions
  @Argument(help: "The student, or the old name.") var student: String
  @Argument(help: "The new id or name.") var id: String
  @Flag(help: "Rename an assignment, not a student.") var assignment: Bool = false
  @Flag(help: "What was renamed in the course.") var part: Renaming.Kind?
  @Option(help: "The reason, which is kept in the log.") var reason: String?

  func run() throws {
    if let part {
      guard !assignment else { throw UsageError("use either --assignment or --\(part.rawValue)") }
      return try options.follow(Renaming(part, from: student, to: id), reason: reason)
    }
    try options.change { open in
      let reason = try GradebookReason.needed(reason)
      guard !assignment else { return [try open.renameMarked(student, to: id, reason: reason)] }
      let line = try open.changeID(of: student, to: id, reason: reason)
      // The receipts and tokens must follow before another student can get the old id.
      try WorkshopFolder.existing(beside: open.gradebook)?.updateCodes(from: open.gradebook)
      return [line]
    }
  }
}
