import ArgumentParser
import Autograder
import Exports

/// The options of `lab gradebook` that write grades for another system.
struct GradebookExportOptions: ParsableArguments {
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
}

/// The options of `lab gradebook` that write pages and folders for people to read.
struct GradebookPageOptions: ParsableArguments {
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
  @Option(help: ArgumentHelp("Write a topic's submissions for JPlag to compare.", valueName: "folder"))
  var jplag: String?
  @Option(
    help: ArgumentHelp(
      "With a student: write the code of their submissions into a new folder.", valueName: "folder"))
  var files: String?
}

/// The options of `lab gradebook` that write an autograder.
struct AutograderOptions: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "Write a topic's autograder for Gradescope. Zip the folder's contents and upload the zip file.",
      valueName: "folder"))
  var gradescopeAutograder: String?
  @Option(
    help: ArgumentHelp(
      "The autograder's timeout on Gradescope, up to 40. By default, 10.", valueName: "minutes"))
  var autograderTimeout: Int?
  @OptionGroup var release: BinariesOption
}
