import ArgumentParser
import Decisions
import Exercises
import Foundation
import GradebookDatabase
import Platform
import Settings
import SharedRecords
import TerminalOutput
import WorkshopAPI
import WorkshopServer

/// Where the gradebook is, and what is in it.
struct GradebookOptions: ParsableArguments {
  @Option(name: .customLong("gradebook"), help: "The gradebook file.") var file: String = OpenGradebook
    .usualFile

  /// Opens the gradebook for a change, prints the lines that `body` returns, and then the grades that changed.
  ///
  /// - Parameter creates: Whether a missing gradebook is created.
  func change(creates: Bool = false, _ body: (OpenGradebook) throws -> [String]) throws {
    guard creates || FileManager.default.fileExists(atPath: file) else {
      throw GradebookError.missing(file: file)
    }
    let open = try OpenGradebook(Gradebook(file: file))
    open.warnOfMissingUploads()
    try open.reportingChanges {
      for line in try body(open) { Screen.say(verbatim: Screen.harmless(line)) }
    }
  }

  /// Records that a part of the course was renamed or removed. No other command opens the gradebook until then.
  func follow(_ renaming: Renaming, reason: String?) throws {
    guard FileManager.default.fileExists(atPath: file) else { throw GradebookError.missing(file: file) }
    let open = try OpenGradebook(Gradebook(file: file), warns: false, allowsMissingNames: true)
    Screen.say(verbatim: Screen.harmless(try open.follow(renaming, reason: GradebookReason.needed(reason))))
  }

  /// Opens the gradebook to look into it alone, which goes where nothing can be written.
  func read() throws -> OpenGradebook {
    let open = try OpenGradebook(Gradebook(reading: file))
    open.warnOfMissingUploads()
    return open
  }
}

/// The options that select a week or an assignment.
struct ItemOptions: ParsableArguments {
  @Option(help: "Only this topic, such as week1.") var week: String?
  @Option(help: ArgumentHelp("Only this assignment.", valueName: "name")) var assignment: String?

  func item(in open: OpenGradebook) throws -> GradeItem? {
    week == nil && assignment == nil ? nil : try open.neededItem(week: week, assignment: assignment)
  }
}

/// The arguments that the commands for a decision begin with.
struct DecisionArguments: ParsableArguments {
  @OptionGroup var options: GradebookOptions
  @Argument(
    help: "A student. For adjust, set, excuse, unmark and extend, also: all, section:NAME or team:NAME.")
  var student: String
  @Argument(help: "The topic, such as week1, or an assignment.") var week: String?
  @Option(help: ArgumentHelp("The assignment, in place of <week>.", valueName: "name")) var assignment:
    String?
  @Option(help: "The reason, which is kept in the log. Students see it if it explains their grade.")
  var reason: String?

  /// Runs a decision.
  ///
  /// - Parameters:
  ///   - rest: The command's other arguments. With `--assignment`, the parser took the first of them for the week.
  ///   - takesGroups: Whether it may be about several students.
  ///   - body: Gets those arguments as one text, and returns the lines to print.
  func decide(_ rest: [String], takesGroups: Bool = true, _ body: (Decision, String) throws -> [String])
    throws
  {
    try options.change { open in
      guard let name = assignment ?? week else {
        throw UsageError("name the topic or the assignment after the student")
      }
      let item = assignment == nil ? try open.item(named: name) : try open.assignment(name)
      let students = takesGroups ? try open.students(student, in: item) : [try open.student(student)]
      let words = (assignment == nil ? [] : [week].compactMap { $0 }) + rest
      let decision = Decision(about: students, in: item, reason: try GradebookReason.needed(reason), open)
      return try body(decision, words.joined(separator: " "))
    }
  }
}

extension Renaming.Kind: EnumerableFlag {}

enum GradebookReason {
  /// Changes without a reason cannot be explained a year later.
  static func needed(_ reason: String?) throws -> String {
    guard let reason = reason?.trimmingCharacters(in: .whitespacesAndNewlines), !reason.isEmpty else {
      throw UsageError("give a short reason: --reason \"…\"")
    }
    return reason
  }
}

extension OpenGradebook {
  init(_ gradebook: Gradebook, warns: Bool = true, allowsMissingNames: Bool = false) throws {
    Lab.topics.useExercises(beside: gradebook.file)
    try self.init(
      gradebook, suites: Lab.topics.suites, warns: warns,
      brokenExercises: Set(Lab.topics.exerciseProblems.keys),
      allowsMissingNames: allowsMissingNames)
  }

  /// Says if a restored gradebook lacks work that has receipts. A running server is given a minute to record an upload.
  func warnOfMissingUploads() {
    guard let folder = try? WorkshopFolder.existing(beside: gradebook),
      let uploads = try? Reconciliation(of: folder, with: self).missingUploads()
    else { return }
    let missing = uploads.filter { $0.recorded != nil || $0.receipt.received.timeIntervalSinceNow < -60 }
    guard let first = missing.first else { return }
    let selection = (first.stage == nil ? "--week " : "--assignment ") + first.receipt.work
    Screen.warn(
      "The gradebook lacks \(missing.count.counted("upload")) with a receipt.\n  Start lab serve, or run: lab grade \(selection)\(option)"
    )
  }

  /// What `--week` or `--assignment` selects.
  func neededItem(week: String?, assignment: String?) throws -> GradeItem {
    if let week, assignment == nil { return item(for: try Lab.topics.suite(week)) }
    guard let assignment, week == nil else { throw UsageError("give either --week or --assignment") }
    return try self.assignment(assignment)
  }

  /// The week or assignment that a word means. An assignment that is a whole week is that week.
  func item(named word: String) throws -> GradeItem {
    if let found = schedule.assignment(named: word), found.scope.assignment != nil { return found }
    let hasOwnNames = schedule.assignments.contains { $0.scope.assignment != nil }
    guard hasOwnNames, (try? Lab.topics.suite(word)) == nil else {
      return item(for: try Lab.topics.suite(word))
    }
    return try assignment(word)
  }
}
