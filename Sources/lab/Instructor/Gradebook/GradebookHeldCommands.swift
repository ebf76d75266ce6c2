import ArgumentParser
import Foundation
import Grades
import Intake
import Platform
import Records
import Registrar
import Reports

struct GradebookHeldCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "held",
    abstract: "List the files that wait for your decision, each with the command that resolves it.")

  @OptionGroup var options: GradebookOptions
  @OptionGroup var selection: ItemOptions

  func run() throws {
    let open = try options.read()
    let grades = try selection.item(in: open).map { try open.grades(of: $0) } ?? open.grades()
    let lines = HeldSummary(grades, option: open.option).lines
    for line in lines.isEmpty ? ["Nothing is held."] : lines { Screen.say(verbatim: Screen.harmless(line)) }
  }
}

struct GradebookAssignCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "assign", abstract: "Assign a submitted file to its student or team.",
    discussion: """
      lab gradebook assign submissions/final.zip 20260001 --week week1
      lab gradebook assign submissions/team7.zip 20260001 20260002 --week week1
      lab gradebook assign submissions/stranger.zip none --week week1

      The gradebook remembers the owner, even if you download the file again. If the file was graded \
      for another student, it no longer counts for that student.
      """)

  @OptionGroup var options: GradebookOptions
  @Argument(help: "The submission's file or folder.") var file: String
  @Argument(help: "Its owners, or \"none\" to ignore it.") var students: [String]
  @Option(help: "The week of the submission.") var week: String?
  @Option(help: ArgumentHelp("Its assignment, in place of --week.", valueName: "name")) var assignment:
    String?
  @Option(
    help: ArgumentHelp(
      "The folder or archive to grade, if the submission contains several copies.", valueName: "copy"))
  var folder: String?
  @Option(help: "The reason, which is kept in the log.") var reason = ""

  func run() throws {
    try options.change { open in
      let item = try open.neededItem(week: week, assignment: assignment)
      let owners = students == ["none"] ? [] : try students.map(open.student)
      let decision = FileAssignment(
        students: owners.map(\.id), folder: folder?.trimmingCharacters(in: CharacterSet(charactersIn: "/")))
      let count = try ManualAssignment.assign(
        file, decision, in: open.suites(of: item), options: open.intakeOptions(for: item), reason: reason,
        open.gradebook)
      guard !owners.isEmpty else { return ["\(count.counted("file")) will be ignored in \(item.name)."] }
      return [
        "\(file) belongs to \(owners.map(\.label).joined(separator: ", ")).",
        "Next: repeat your lab grade command.",
      ]
    }
  }
}

struct GradebookAcceptCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "accept",
    abstract: "Accept that a student's held file cannot be read, and give no points for it.",
    discussion: "If the student has an earlier readable submission, it counts instead.")

  @OptionGroup var arguments: DecisionArguments

  func run() throws {
    try arguments.decide([], takesGroups: false) { decision, _ in try decision.acceptHolds() }
  }
}
