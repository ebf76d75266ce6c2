import ArgumentParser
import Autograder
import CourseFolder
import Decisions
import Exercises
import Exports
import Foundation
import GradePolicy
import GradebookDatabase
import GradebookScreens
import Intake
import Interviews
import Platform
import Settings
import TerminalOutput

struct GradebookShowCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "show",
    abstract: "Show the class, a topic, an assignment, a scenario or a student; write exports and pages."
  )

  @OptionGroup var options: GradebookOptions
  @Argument(help: "A student or a scenario; with --export, the file to write.") var name: String?
  @OptionGroup var selection: ItemOptions
  @Option(
    help: ArgumentHelp(
      "What there is a column or a page for. By default, assignment if course.yaml names any.",
      valueName: "unit"))
  var by: GradebookOutputs.Grouping?
  @OptionGroup(title: "Exports") var exports: GradebookExportOptions
  @OptionGroup(title: "Reports and feedback") var pages: GradebookPageOptions
  @OptionGroup(title: "Gradescope's autograder") var autograder: AutograderOptions
  @OptionGroup(title: "Writing course.yaml") var template: SettingsOptions

  func run() throws {
    if let minutes = autograder.autograderTimeout,
      autograder.gradescopeAutograder == nil || !(1...40).contains(minutes)
    {
      throw UsageError("--autograder-timeout takes 1 to 40 minutes, and needs --gradescope-autograder")
    }
    if autograder.release.binaries != nil, autograder.gradescopeAutograder == nil {
      throw UsageError("--binaries needs --gradescope-autograder")
    }
    if let text = try template.text() { return Screen.say(verbatim: text.trimmingCharacters(in: .newlines)) }
    if pages.language != nil && pages.interview == nil || pages.upload != nil, pages.feedback == nil {
      throw UsageError("--language and --upload need --feedback")
    }
    if exports.scale, exports.export == nil || exports.worksheet == nil {
      throw UsageError("--scale needs --export moodle and --worksheet")
    }
    if pages.upload == nil, pages.feedback?.lowercased().hasSuffix(".zip") == true {
      throw UsageError("--feedback names a folder. For a zip, add --upload canvas or --upload moodle")
    }
    // Who lets Gradescope grade may have no gradebook yet.
    let open =
      try autograder.gradescopeAutograder == nil
      ? options.read() : OpenGradebook(Gradebook(file: options.file))
    let item = try selection.item(in: open)
    let outputs = try GradebookOutputs(open: open, item: item, grouping: by)
    let language = try Lab.language(pages.language) ?? .english
    if let interview = pages.interview {
      guard let item, name == nil,
        [exports.export, pages.feedback, pages.report, pages.jplag, pages.files].allSatisfy({ $0 == nil })
      else {
        throw UsageError(
          "write the sheets with a command of their own: lab gradebook --interview FOLDER --assignment NAME")
      }
      return try ClassInterviews(of: item, in: open, folder: interview, language: language).write(
        for: exports.student.map(open.student))
    }
    if let export = exports.export {
      return try outputs.export(
        export, to: name, student: exports.student, worksheet: exports.worksheet, scales: exports.scale)
    }
    if let feedback = pages.feedback, let upload = pages.upload {
      return try outputs.feedback(toUpload: feedback, on: upload, worksheet: exports.worksheet, in: language)
    }
    guard exports.student == nil, exports.worksheet == nil else {
      throw UsageError(
        "--student and --worksheet need --export. To see a student: lab gradebook\(open.option) "
          + "STUDENT")
    }
    if let folder = pages.files {
      guard let name else {
        throw UsageError("--files needs a student: lab gradebook STUDENT --files FOLDER")
      }
      return try outputs.submittedFiles(of: open.student(name), into: folder)
    }
    if let report = pages.report { return try outputs.report(to: report) }
    if let feedback = pages.feedback { return try outputs.feedback(into: feedback, in: language) }
    if let folder = autograder.gradescopeAutograder {
      return try outputs.gradescopeAutograder(
        folder, minutes: autograder.autograderTimeout ?? GradescopeAutograder.defaultMinutes,
        lab: autograder.release.tree(listing: StudentListing.self))
    }
    if let jplag = pages.jplag { return try outputs.plagiarismFolder(jplag) }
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
    if let suite = Lab.topics.suite(withStage: name), name.contains(".") {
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
      "Stages that are in no assignment of course.yaml have one per topic and deadline. See: lab read assignments"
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
