import ArgumentParser
import Decisions
import Foundation
import Platform
import TerminalOutput

struct GradebookHeldCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "held",
    abstract: "List what holds a grade, each with the command that settles it.")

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
      lab gradebook assign submissions/final.zip 20260001 --assignment hw1
      lab gradebook assign submissions/team7.zip 20260001 20260002 --assignment hw1
      lab gradebook assign submissions/stranger.zip none --week week1

      The gradebook remembers the owner, even if you download the file again. If the file was graded \
      for another student, it no longer counts for that student. With a folder of submissions, "none" \
      ignores the held files in it.
      """)

  @OptionGroup var options: GradebookOptions
  @Argument(help: "The submission's file or folder.") var file: String
  @Argument(help: "Its owners, or \"none\" to ignore it.") var students: [String]
  @Option(help: "The topic of the submission.") var week: String?
  @Option(help: ArgumentHelp("Its assignment, in place of --week.", valueName: "name")) var assignment:
    String?
  @Option(
    help: ArgumentHelp(
      "The folder or archive to grade, if the submission contains several copies.", valueName: "copy"))
  var folder: String?
  @Flag(help: "With a folder and \"none\": ignore its graded files too.") var graded: Bool = false
  @Flag(help: "With \"none\": stop ignoring it.") var undo: Bool = false
  @Option(help: "The reason, which is kept in the log.") var reason = ""

  func run() throws {
    let isIgnored = students == ["none"]
    guard isIgnored || !(graded || undo) else {
      throw UsageError("--graded and --undo need \"none\". To correct an owner, assign the file again")
    }
    try options.change { open in
      let decision = try FileDecision(
        about: file, in: open.neededItem(week: week, assignment: assignment), reason: reason, open)
      guard !isIgnored else {
        return try undo ? decision.stopIgnoring() : decision.ignore(includesGraded: graded)
      }
      return try decision.assign(
        to: students, folder: folder?.trimmingCharacters(in: CharacterSet(charactersIn: "/")))
    }
  }
}

struct GradebookAcceptCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "accept",
    abstract: "Accept that a student's held file cannot be read or run.",
    discussion: """
      A file that cannot be read gives no points, and an earlier readable submission counts instead. Code that \
      may need a newer compiler or interpreter, or another contract, keeps the result that it has with yours.
      """)

  @OptionGroup var arguments: DecisionArguments
  @Flag(help: "Hold the file again.") var undo: Bool = false

  func run() throws {
    try arguments.decide([], takesGroups: false) { decision, _ in
      try undo ? decision.restoreHolds() : decision.acceptHolds()
    }
  }
}
