import Curriculum
import Foundation
import GradebookDatabase
import Intake
import Platform
import Rosters
import Settings
import SharedRecords

/// What the words in an instructor's command mean.
extension OpenGradebook {
  /// A week, even if it is not part of the course.
  package func item(for suite: Suite) -> GradeItem {
    let schedule = schedule(with: suite.week)
    return schedule.weeks[schedule.weeks.firstIndex { $0.name == suite.week } ?? 0]
  }

  /// The assignment with this name, or with the stage of this id.
  package func assignment(_ word: String) throws -> GradeItem {
    if let found = schedule.assignment(named: word) { return found }
    let names = schedule.assignments.filter { $0.weeks.contains(word.lowercased()) }.map(\.name)
    guard names.isEmpty else {
      throw UsageError(
        "\(word) is a topic. Use --week \(word), or name one of its assignments: \(names.joined(separator: ", "))"
      )
    }
    let all = schedule.assignments.map(\.name)
    throw UsageError(
      "there is no assignment \"\(word)\". "
        + (NearestName.of(word, among: all).map { "Did you mean: \($0)" }
          ?? "The course has: \(all.joined(separator: ", "))"))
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
  ///
  /// - Parameter item: The week or assignment whose teams are meant; nil for the roster's.
  package func students(_ word: String, in item: GradeItem? = nil) throws -> [Student] {
    let (roster, teams) = (try gradebook.students(), try ClassTeams(gradebook))
    guard let item, word.lowercased().hasPrefix("team:") else {
      return try students(word, among: roster, of: "The roster")
    }
    let assignments = schedule(with: item.scope.week).assignments(in: item)
    let found = try assignments.map {
      try students(word, among: teams.studentsInTeams(roster, in: $0) ?? roster, of: $0.name)
    }
    guard Set(found.map { $0.map(\.id) }).count <= 1 else {
      throw UsageError(
        "\(word) has different members in \(assignments.map(\.name).joined(separator: ", ")). Name one of them in place of \(item.name)"
      )
    }
    return try found.first ?? students(word)
  }

  private func students(_ word: String, among all: [Student], of source: String) throws -> [Student] {
    if let exact = all.first(where: { $0.id == word }) { return [exact] }
    if word.lowercased() == "all" { return all }
    guard let match = word.wholeMatch(of: /(section|team):\s*(.+)/.ignoresCase()) else {
      return [try student(word, among: all)]
    }
    let kind = match.1.lowercased()
    func groups(of student: Student) -> [String] {
      kind == "team" ? [TeamName.mayMeanNone(student.team) ? "" : student.team] : student.sections
    }
    let found = all.filter { groups(of: $0).contains { $0.lowercased() == match.2.lowercased() } }
    guard found.isEmpty else { return found }
    let known = Set(all.flatMap(groups)).subtracting([""]).sorted()
    throw UsageError(
      "there is no \(kind) \"\(match.2)\". "
        + (known.isEmpty
          ? "\(source) has no \(kind)s" : "\(source) has: \(known.abbreviated(to: 20))"))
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

extension Student {
  /// Canvas and Moodle put all of a student's sections into one cell.
  var sections: [String] {
    ([section]
      + section.replacing(", and ", with: ", ").replacing(" and ", with: ", ").components(separatedBy: ", "))
      .filter { !$0.isEmpty }
  }
}
