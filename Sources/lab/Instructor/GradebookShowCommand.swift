import ArgumentParser
import Exports
import Foundation
import Grades
import Records
import Registrar
import Reports
import Runner
import Weeks

struct GradebookShowCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "show", abstract: "Show the class, a week, a scenario or a student; write exports and pages."
  )

  @OptionGroup var options: GradebookOptions
  @Argument(help: "A student or a scenario; with --export, the file to write.") var name: String?
  @Option(help: "Only this week, such as week1.") var week: String?
  @Option(
    help: ArgumentHelp(
      "Write grades for another system: canvas, moodle, gradescope, autolab, nbgrader, csv or json.",
      valueName: "format"))
  var export: String?
  @Option(
    help: ArgumentHelp(
      "With --export gradescope or autolab: export only this student, to a single file instead of "
        + "a folder."))
  var student: String?
  @Option(
    help: "With --export moodle: the assignment's downloaded grading worksheet, to fill in.")
  var worksheet: String?
  @Option(help: ArgumentHelp("Write a class report as an HTML page.", valueName: "file")) var report: String?
  @Option(help: ArgumentHelp("Write a page for each student, as HTML and Markdown.", valueName: "folder"))
  var feedback: String?
  @Option(help: "With --feedback: the language of the pages, en or ko.") var language: String?
  @Option(help: ArgumentHelp("Write a week's submissions for JPlag to compare.", valueName: "folder"))
  var jplag: String?
  @Option(
    help: ArgumentHelp(
      "Write a week's autograder for Gradescope. Zip the folder's contents and upload the zip file.",
      valueName: "folder"))
  var gradescopeAutograder: String?
  @Flag(help: "Print an example course.yaml that explains every key.") var settings = false

  func run() throws {
    if settings { return Screen.say(CourseSettings.example.trimmingCharacters(in: .newlines)) }
    if language != nil, feedback == nil { throw UsageError("--language needs --feedback") }
    // Who lets Gradescope grade may have no gradebook yet.
    let open =
      try gradescopeAutograder == nil ? options.read() : OpenGradebook(Gradebook(file: options.file))
    let week = try week.map(open.week)
    let outputs = try GradebookOutputs(open: open, week: week)
    if let export { return try outputs.export(export, to: name, student: student, worksheet: worksheet) }
    guard student == nil, worksheet == nil else {
      throw UsageError(
        "--student and --worksheet need --export. To see a student: lab gradebook\(open.option) "
          + "STUDENT")
    }
    if let report { return try outputs.report(to: report) }
    if let feedback { return try outputs.feedback(into: feedback, in: Lab.language(language) ?? .english) }
    if let gradescopeAutograder { return try outputs.gradescopeAutograder(gradescopeAutograder) }
    if let jplag { return try outputs.plagiarismFolder(jplag) }
    let named =
      try week
      ?? name.flatMap { $0.contains(".") ? Lab.suite(withStage: $0) : nil }.map { try open.week($0.week) }
    let grades =
      try named.flatMap { open.weeks.contains($0) ? nil : try open.grades(of: $0) } ?? open.grades()
    let screen = GradebookScreen(open: open, grades: grades, columns: Screen.columns() ?? 80)
    if let name {
      if let stage = Lab.suite(withStage: name), name.contains(".") {
        try screen.showScenario(name, in: open.week(stage.week))
      } else if let week = open.weeks.first(where: {
        $0.week == name.lowercased().trimmingCharacters(in: ["/"])
      }) {
        try screen.showWeek(week)
      } else {
        let student = try open.student(name)
        try screen.showStudent(student, week: week)
      }
    } else if let week {
      try screen.showWeek(week)
    } else {
      try screen.showClass()
    }
    if let remark = open.settings.remark { Screen.note(remark) }
  }
}
