import Foundation
import Grades
import Intake
import Platform
import Records
import Reports
import Runner

/// A gradebook with the settings that lie beside it.
package struct OpenGradebook {
  package static let usualFile = "gradebook.sqlite"

  package let gradebook: Gradebook
  private let suites: [Suite]
  package let settings: SettingsFile
  package let weeks: [CourseWeek]

  /// Reads the settings. If `warns` is set, prints the warnings about them, and what has changed since their last use.
  package init(_ gradebook: Gradebook, suites: [Suite], warns: Bool) throws {
    self.gradebook = gradebook
    self.suites = suites
    settings = try SettingsFile(beside: gradebook, weeks: suites.map(CourseWeek.init))
    weeks = settings.settings.graded(suites.map(CourseWeek.init))
    guard warns else { return }
    for warning in settings.settings.warnings { Screen.warn(warning) }
    try showChangeOfSettings()
  }

  private func showChangeOfSettings() throws {
    let course = suites.map(CourseWeek.init)
    guard let text = try gradebook.latestSettings(), text != settings.text,
      let old = try? CourseSettings(text, file: SettingsFile.name, course: course)
    else { return }
    let (records, now) = (try gradebook.classRecords(), Date())
    let change = SettingsChange(
      from: ClassGrades(records, settings: old, weeks: course, now: now),
      to: ClassGrades(records, settings: settings.settings, weeks: course, now: now))
    if old != settings.settings {
      for line in change.lines(option: option) { Screen.note(Screen.harmless(line)) }
    }
    do { try gradebook.useSettings(settings.text, changing: change.grades) } catch GradebookError.readOnly {}
  }

  /// The private scenarios beside the gradebook; none if there is no such file.
  package func privateScenarios() throws -> PrivateScenarios {
    try PrivateScenarios(beside: gradebook, course: suites)
  }

  /// What another command needs to find the same gradebook.
  package var option: String { Self.words(for: gradebook.file) }

  /// What another command needs to find the same gradebook, after a space; nothing where the file has its usual name.
  package static func words(for file: String) -> String {
    file == usualFile ? "" : " --gradebook \(file.asShellWord)"
  }

  package func suite(of week: CourseWeek) throws -> Suite {
    guard let suite = suites.first(where: { $0.week == week.week }) else {
      throw UsageError("there is no week \"\(week.week)\"")
    }
    return suite
  }

  /// The week that the commands in messages name as an example.
  package var exampleWeek: String { weeks.first { !$0.isOptional }?.week ?? "WEEK" }

  package func grades(assuming rejudging: Rejudging? = nil) throws -> ClassGrades {
    ClassGrades(try gradebook.classRecords(assuming: rejudging), settings: settings.settings, weeks: weeks)
  }

  /// The grades of one week alone, even if it is not part of the course.
  package func grades(of week: CourseWeek, assuming rejudging: Rejudging? = nil) throws -> ClassGrades {
    var (settings, weeks) = (settings.settings, weeks)
    if !weeks.contains(week) {
      // It must not spend the free days of the course's own weeks.
      (settings.weeks[week.week], weeks) = (settings.rules, [week])
    }
    return ClassGrades(try gradebook.classRecords(assuming: rejudging), settings: settings, weeks: weeks)
      .only(week)
  }

  /// The student that a word means: the identifier, the e-mail or the name, in any case.
  package func student(_ word: String) throws -> Student { try student(word, among: gradebook.students()) }

  package func student(_ word: String, among students: [Student]) throws -> Student {
    if let exact = students.first(where: { $0.id == word }) { return exact }
    let wanted = word.lowercased()
    let found = students.filter {
      ([$0.id, $0.email, $0.name] + $0.otherIDs.values).contains { $0.lowercased() == wanted }
    }
    if found.count == 1 { return found[0] }
    guard found.isEmpty else {
      throw UsageError(
        "\"\(word)\" matches several students: \(found.map(\.id).joined(separator: ", ")). Use the "
          + "student's id")
    }
    let near = NearestName.of(word, among: students.flatMap { [$0.id, $0.name] }.filter { !$0.isEmpty })
    throw UsageError(
      "there is no student \"\(word)\" in \(gradebook.file)."
        + (near.map { " Did you mean: \($0)" } ?? " To list them: lab gradebook\(option)"))
  }

  /// The students that a word means: one student, `all`, `section:NAME` or `team:NAME`.
  package func students(_ word: String) throws -> [Student] {
    let all = try gradebook.students()
    if let exact = all.first(where: { $0.id == word }) { return [exact] }
    if word.lowercased() == "all" { return all }
    guard let match = word.wholeMatch(of: /(section|team):\s*(.+)/.ignoresCase()) else {
      return [try student(word, among: all)]
    }
    let kind = match.1.lowercased()
    func groups(of student: Student) -> [String] {
      // Canvas and Moodle put all of a student's sections into one cell.
      kind == "team"
        ? [student.team]
        : [student.section]
          + student.section.replacing(", and ", with: ", ").replacing(" and ", with: ", ").components(
            separatedBy: ", ")
    }
    let found = all.filter { groups(of: $0).contains { $0.lowercased() == match.2.lowercased() } }
    guard found.isEmpty else { return found }
    let known = Set(all.flatMap(groups)).subtracting([""]).sorted()
    throw UsageError(
      "there is no \(kind) \"\(match.2)\". "
        + (known.isEmpty
          ? "The roster has no \(kind) column" : "The roster has: \(known.abbreviated(to: 20))"))
  }

  /// The moment that the instructor typed, in the course's time zone.
  ///
  /// - Parameter option: What precedes the error message.
  package func date(_ text: String, option: String = "") throws -> Date {
    do { return try TypedDate.parse(text, in: settings.settings.timeZone) } catch {
      throw UsageError("\(option)\"\(text)\" \(error)")
    }
  }
}
