import ArgumentParser
import Foundation
import Grading
import Records
import Reports
import Runner

struct GradebookCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "gradebook", abstract: "Show grades and the reasons for them, change them, hand them on.",
    discussion: """
      lab gradebook                        the class
      lab gradebook --week week1           what was not passed in a week, how often
      lab gradebook 1C.votes               who did not pass a scenario, and why
      lab gradebook STUDENT                every attempt, and every reason
      lab gradebook --export canvas FILE   grades for Canvas; or moodle, gradescope,
                                           autolab, nbgrader, csv, json
      lab gradebook --report FILE          the class on a page for a browser
      lab gradebook --feedback FOLDER      a page for each student
      lab gradebook --jplag FOLDER --week week1    submissions to compare
      lab gradebook --settings             course.yaml, with what every key means

      Points are computed from what was recorded and from course.yaml beside the gradebook. Nothing in the gradebook \
      is ever overwritten; every change is in its log.
      """,
    subcommands: [
      GradebookShowCommand.self, GradebookAdjustCommand.self, GradebookExtendCommand.self,
      GradebookHeldCommand.self, GradebookAssignCommand.self, GradebookTimeCommand.self,
      GradebookAcceptCommand.self, GradebookRosterCommand.self, GradebookRemoveCommand.self,
      GradebookRejudgingCommand.self, GradebookLogCommand.self,
    ], defaultSubcommand: GradebookShowCommand.self)

  /// The arguments with the name of the subcommand before `--gradebook FILE`, where the parser looks for it.
  static func ordered(_ arguments: [String]) -> [String] {
    let names = configuration.subcommands.compactMap { $0.configuration.commandName }
    guard arguments.count > 3, arguments[0] == configuration.commandName, arguments[1] == "--gradebook",
      names.contains(arguments[3])
    else { return arguments }
    return [arguments[0], arguments[3], arguments[1], arguments[2]] + arguments[4...]
  }
}

/// Where the gradebook is, and what is in it.
struct GradebookOptions: ParsableArguments {
  static let usualFile = "gradebook.sqlite"

  @Option(name: .customLong("gradebook"), help: "The gradebook's file.") var file = GradebookOptions.usualFile

  /// What another command needs to find the same gradebook, after a space; nothing where the file has its usual name.
  static func words(for file: String) -> String {
    file == usualFile ? "" : " --gradebook \(file.asShellWord)"
  }

  func open() throws -> OpenGradebook {
    guard FileManager.default.fileExists(atPath: file) else { throw GradebookError.missing(file: file) }
    return try OpenGradebook(Gradebook(file: file))
  }

  /// Opens the gradebook to look into it alone, which goes where nothing can be written.
  func read() throws -> OpenGradebook { try OpenGradebook(Gradebook(reading: file)) }
}

/// A gradebook with the settings that lie beside it.
struct OpenGradebook {
  let gradebook: Gradebook
  let settings: SettingsFile
  let weeks: [CourseWeek]

  /// - Parameter warns: Whether to print the warnings about the settings.
  init(_ gradebook: Gradebook, warns: Bool = true) throws {
    self.gradebook = gradebook
    weeks = Lab.weeks
    settings = try SettingsFile(beside: gradebook, weeks: weeks)
    if warns { for warning in settings.settings.warnings { Screen.warn(warning) } }
  }

  /// What another command needs to find the same gradebook.
  var option: String { GradebookOptions.words(for: gradebook.file) }

  func grades(assuming rejudging: Rejudging? = nil) throws -> ClassGrades {
    ClassGrades(try gradebook.classRecords(assuming: rejudging), settings: settings.settings, weeks: weeks)
  }

  /// The student that a word means: the identifier, the e-mail or the name, in any case.
  func student(_ word: String) throws -> Student { try student(word, among: gradebook.students()) }

  func student(_ word: String, among students: [Student]) throws -> Student {
    if let exact = students.first(where: { $0.id == word }) { return exact }
    let wanted = word.lowercased()
    let found = students.filter {
      ([$0.id, $0.email, $0.name] + $0.otherIDs.values).contains { $0.lowercased() == wanted }
    }
    if found.count == 1 { return found[0] }
    guard found.isEmpty else {
      throw UsageError(
        "\"\(word)\" may be any of: \(found.map(\.id).joined(separator: ", ")). Name the identifier")
    }
    let near = NearestName.of(word, among: students.flatMap { [$0.id, $0.name] }.filter { !$0.isEmpty })
    throw UsageError(
      "there is no student \"\(word)\" in \(gradebook.file)."
        + (near.map { " Did you mean: \($0)" } ?? " Those there are: lab gradebook\(option)"))
  }

  /// The moment that the instructor typed, in the course's time zone.
  ///
  /// - Parameter option: What precedes the error message.
  func date(_ text: String, option: String = "") throws -> Date {
    do { return try TypedDate.parse(text, in: settings.settings.timeZone) } catch {
      throw UsageError("\(option)\"\(text)\" \(error)")
    }
  }

  func week(_ word: String) throws -> CourseWeek {
    let suite = try Lab.suite(word)
    return weeks.first { $0.week == suite.week } ?? CourseWeek(suite)
  }
}
