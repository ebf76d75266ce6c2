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
  @Option(help: "Only this week.") var week: String?

  func run() throws {
    let open = try options.read()
    let grades = try open.grades()
    let lines = HeldSummary(
      try week.map { try open.grades(of: open.week($0)) } ?? grades, option: open.option
    )
    .lines
    for line in lines.isEmpty ? ["Nothing is held."] : lines { Screen.say(Screen.harmless(line)) }
  }
}

struct GradebookAssignCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "assign", abstract: "Assign a submitted file to its student or team.",
    discussion: """
      lab gradebook assign submissions/final.zip 20260001 --week week1
      lab gradebook assign submissions/team7.zip 20260001 20260002 --week week1
      lab gradebook assign submissions/stranger.zip none --week week1

      The gradebook remembers the assignment, even if you download the file again. If the file was graded \
      for another student, it no longer counts for that student.
      """)

  @OptionGroup var options: GradebookOptions
  @Argument(help: "The submission's file or folder.") var file: String
  @Argument(help: "Its owners, or \"none\" to ignore it.") var students: [String]
  @Option(help: "The week of the submission.") var week: String
  @Option(
    help: ArgumentHelp(
      "The folder or archive to grade, if the submission contains several copies.", valueName: "copy"))
  var folder: String?
  @Option(help: "The reason, which is kept in the log.") var reason = ""

  func run() throws {
    let open = try options.open()
    let suite = try Lab.suite(week)
    let owners = students == ["none"] ? [] : try students.map(open.student)
    let assignment = FileAssignment(
      students: owners.map(\.id), folder: folder?.trimmingCharacters(in: CharacterSet(charactersIn: "/")))
    let count = try ManualAssignment(open.gradebook, suite: suite).assign(file, assignment, reason: reason)
    guard !owners.isEmpty else {
      return Screen.say("\(count.counted("file")) will be ignored in \(suite.week).")
    }
    Screen.say(Screen.harmless("\(file) belongs to \(owners.map(\.label).joined(separator: ", "))."))
    Screen.say("Next: repeat your lab grade command.")
  }
}

struct GradebookAcceptCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "accept",
    abstract: "Accept that a student's held file cannot be read, and give no points for it.",
    discussion: "If the student has an earlier readable submission, it counts instead.")

  @OptionGroup var options: GradebookOptions
  @Argument(help: "The student.") var student: String
  @Argument(help: "The week, such as week1.") var week: String
  @Option(help: "The reason, which is kept in the log.") var reason: String?

  func run() throws {
    let open = try options.open()
    let (student, week) = (try open.student(student), try open.week(week))
    let reason = try GradebookReason.needed(reason)
    try GradebookReason.tellingChange(open, [student.id], week) {
      if try open.gradebook.acceptHolds(student: student.id, week: week.week, reason: reason) == 0 {
        Screen.note(
          "No file of \(student.id) is held because of its content. List the held files with: lab "
            + "gradebook held\(open.option)")
      }
    }
  }
}

struct GradebookTimeCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "time", abstract: "Set or correct a student's submission time.",
    discussion: "The previous time stays in the log. Running lab grade again does not change the time that "
      + "you set.")

  @OptionGroup var options: GradebookOptions
  @Argument(help: "The student.") var student: String
  @Argument(help: "The week, such as week1.") var week: String
  @Argument(help: "The submission time, such as 2026-10-05 23:00.") var time: [String]
  @Option(
    help:
      "The start of a submission's digest, as lab gradebook STUDENT shows it. By default, the newest submission."
  )
  var digest: String?
  @Option(help: "The reason, which is kept in the log.") var reason: String?

  func run() throws {
    let open = try options.open()
    let (student, week) = (try open.student(student), try open.week(week))
    let date = try open.date(time.joined(separator: " "))
    let reason = try GradebookReason.needed(reason)
    let own = try open.gradebook.submissions(week: week.week, student: student.id).filter {
      $0.digest.hasPrefix(digest ?? "")
    }
    let grade = try open.grades(of: week).row(of: student.id)?.weeks.first
    let held = grade?.doubts.contains(.time) == true ? own.first { $0 == grade?.submission } : nil
    guard let submission = held ?? own.max(by: { $0.id < $1.id }) else {
      throw UsageError(
        "\(student.id) has no \(digest == nil ? "" : "such ")submission in \(week.week). "
          + "See: lab gradebook \(student.id.asShellWord)\(open.option)")
    }
    let timeZone = open.settings.settings.timeZone
    let words =
      "\(submission.source): received \(TimeWords.text(date, in: timeZone)); "
      + "before: \(ReceivedTime(of: submission).description(in: timeZone))"
    try GradebookReason.tellingChange(open, [student.id], week) {
      try open.gradebook.correctTime(
        of: submission, toMilliseconds: date.milliseconds, source: .instructor, words: words, reason: reason)
      Screen.say(Screen.harmless(words))
    }
  }
}
