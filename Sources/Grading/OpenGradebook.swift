import Foundation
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

  /// Reads the settings, and prints the warnings about them if `warns` is set.
  package init(_ gradebook: Gradebook, suites: [Suite], warns: Bool) throws {
    self.gradebook = gradebook
    self.suites = suites
    weeks = suites.map(CourseWeek.init)
    settings = try SettingsFile(beside: gradebook, weeks: weeks)
    if warns { for warning in settings.settings.warnings { Screen.warn(warning) } }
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
  var exampleWeek: String { weeks.first?.week ?? "WEEK" }

  package func grades(assuming rejudging: Rejudging? = nil) throws -> ClassGrades {
    ClassGrades(try gradebook.classRecords(assuming: rejudging), settings: settings.settings, weeks: weeks)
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

  /// The moment that the instructor typed, in the course's time zone.
  ///
  /// - Parameter option: What precedes the error message.
  package func date(_ text: String, option: String = "") throws -> Date {
    do { return try TypedDate.parse(text, in: settings.settings.timeZone) } catch {
      throw UsageError("\(option)\"\(text)\" \(error)")
    }
  }
}
