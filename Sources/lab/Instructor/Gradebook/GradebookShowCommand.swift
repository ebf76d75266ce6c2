import ArgumentParser
import CourseFolder
import Decisions
import Exports
import Foundation
import GradePolicy
import GradebookDatabase
import Intake
import Interviews
import Platform
import Settings
import TerminalOutput

struct GradebookShowCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "show",
    abstract: "Show the class, a week, an assignment, a scenario or a student; write exports and pages."
  )

  @OptionGroup var options: GradebookOptions
  @Argument(help: "A student or a scenario; with --export, the file to write.") var name: String?
  @OptionGroup var selection: ItemOptions
  @Option(
    help: ArgumentHelp(
      "What there is a column or a page for. By default, assignment if course.yaml names any.",
      valueName: "unit"))
  var by: GradebookOutputs.Grouping?
  @Option(
    help: ArgumentHelp(
      "Write grades for another system: canvas, moodle, gradescope, autolab, nbgrader, csv or json.",
      valueName: "format"))
  var export: String?
  @Option(
    help: ArgumentHelp(
      "With --export gradescope or autolab: export only this student, to a single file instead of "
        + "a folder. With --interview: write only this student's sheet."))
  var student: String?
  @Option(
    help: "With --export moodle or --upload moodle: the assignment's downloaded grading worksheet.")
  var worksheet: String?
  @Flag(help: "With --export moodle --worksheet: scale the grades to the worksheet's maximum.") var scale:
    Bool = false
  @Option(help: ArgumentHelp("Write a class report as an HTML page.", valueName: "file")) var report: String?
  @Option(help: ArgumentHelp("Write a page for each student, as HTML and Markdown.", valueName: "folder"))
  var feedback: String?
  @Option(
    help: ArgumentHelp(
      "With --feedback FILE.zip: write the zip for this platform's bulk feedback upload.",
      valueName: "platform"))
  var upload: FeedbackUpload.Platform?
  @Option(
    help: ArgumentHelp(
      "Write three questions about each student's own code, with answers for the examiner. See: lab read assistants",
      valueName: "folder"))
  var interview: String?
  @Option(help: "With --feedback or --interview: the language of the pages, en or ko.") var language: String?
  @Option(help: ArgumentHelp("Write a week's submissions for JPlag to compare.", valueName: "folder"))
  var jplag: String?
  @Option(
    help: ArgumentHelp(
      "Write a week's autograder for Gradescope. Zip the folder's contents and upload the zip file.",
      valueName: "folder"))
  var gradescopeAutograder: String?
  @Option(
    help: ArgumentHelp(
      "The autograder's timeout on Gradescope, up to 40. By default, 10.", valueName: "minutes"))
  var autograderTimeout: Int?
  @OptionGroup var release: BinariesOption
  @OptionGroup var template: SettingsOptions

  func run() throws {
    if let autograderTimeout, gradescopeAutograder == nil || !(1...40).contains(autograderTimeout) {
      throw UsageError("--autograder-timeout takes 1 to 40 minutes, and needs --gradescope-autograder")
    }
    if release.binaries != nil, gradescopeAutograder == nil {
      throw UsageError("--binaries needs --gradescope-autograder")
    }
    if let text = try template.text() { return Screen.say(verbatim: text.trimmingCharacters(in: .newlines)) }
    if language != nil && interview == nil || upload != nil, feedback == nil {
      throw UsageError("--language and --upload need --feedback")
    }
    if scale, export == nil || worksheet == nil {
      throw UsageError("--scale needs --export moodle and --worksheet")
    }
    if upload == nil, feedback?.lowercased().hasSuffix(".zip") == true {
      throw UsageError("--feedback names a folder. For a zip, add --upload canvas or --upload moodle")
    }
    // Who lets Gradescope grade may have no gradebook yet.
    let open =
      try gradescopeAutograder == nil ? options.read() : OpenGradebook(Gradebook(file: options.file))
    let item = try selection.item(in: open)
    let outputs = try GradebookOutputs(open: open, item: item, grouping: by)
    let language = try Lab.language(language) ?? .english
    if let interview {
      guard let item, name == nil, [export, feedback, report, jplag].allSatisfy({ $0 == nil }) else {
        throw UsageError(
          "write the sheets with a command of their own: lab gradebook --interview FOLDER --assignment NAME")
      }
      return try ClassInterviews(of: item, in: open, folder: interview, language: language).write(
        for: student.map(open.student))
    }
    if let export {
      return try outputs.export(export, to: name, student: student, worksheet: worksheet, scales: scale)
    }
    if let feedback, let upload {
      return try outputs.feedback(toUpload: feedback, on: upload, worksheet: worksheet, in: language)
    }
    guard student == nil, worksheet == nil else {
      throw UsageError(
        "--student and --worksheet need --export. To see a student: lab gradebook\(open.option) "
          + "STUDENT")
    }
    if let report { return try outputs.report(to: report) }
    if let feedback { return try outputs.feedback(into: feedback, in: language) }
    if let gradescopeAutograder {
      return try outputs.gradescopeAutograder(
        gradescopeAutograder, minutes: autograderTimeout ?? GradescopeAutograder.defaultMinutes,
        lab: release.tree(listing: StudentListing.self))
    }
    if let jplag { return try outputs.plagiarismFolder(jplag) }
    try show(item, outputs, open)
    if let remark = open.settings.remark { Screen.note(Text(verbatim: remark)) }
  }

  private func show(_ item: GradeItem?, _ outputs: GradebookOutputs, _ open: OpenGradebook) throws {
    func screen(_ grades: ClassGrades) -> GradebookScreen {
      GradebookScreen(open: open, grades: grades, columns: Screen.columns() ?? 80)
    }
    guard let name else {
      if let item, by == nil { return try screen(open.grades(of: item)).showFailures() }
      return try screen(by == nil ? open.grades() : outputs.grades()).showClass()
    }
    if let suite = Lab.suite(withStage: name), name.contains(".") {
      return try screen(open.grades(of: open.item(for: suite))).showScenario(name)
    }
    let word = name.lowercased().trimmingCharacters(in: ["/"])
    let isStudent = (try? open.student(name)) != nil
    if let named = (open.schedule.weeks + (isStudent ? [] : open.schedule.assignments)).first(where: {
      $0.name.lowercased() == word
    }) {
      return try screen(open.grades(of: named)).showFailures()
    }
    try screen(outputs.grades()).showStudent(open.student(name))
  }
}

struct GradebookAssignmentsCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "assignments", abstract: "List the assignments, with their due dates, points and stages.",
    discussion:
      "Stages that are in no assignment of course.yaml have one per week and deadline. See: lab read assignments"
  )

  @OptionGroup var options: GradebookOptions

  func run() throws {
    // The settings are enough, before anything is graded.
    let exists = FileManager.default.fileExists(atPath: options.file)
    let open = exists ? try options.read() : try OpenGradebook(Gradebook(copying: options.file))
    GradebookScreen(open: open, grades: try open.grades(), columns: Screen.columns() ?? 80).showAssignments()
    if let remark = open.settings.remark { Screen.note(Text(verbatim: remark)) }
  }
}

extension GradebookOutputs.Grouping: ExpressibleByArgument {}
extension FeedbackUpload.Platform: ExpressibleByArgument {}
