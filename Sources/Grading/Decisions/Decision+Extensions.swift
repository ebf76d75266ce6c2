import Foundation
import GradePolicy
import GradebookDatabase
import Intake
import Platform
import Rosters
import Settings
import SharedRecords

extension Decision {
  private var timeZone: TimeZone { schedule.settings.timeZone }

  /// Gives more time.
  ///
  /// - Parameter text: A duration, a new due date, or "none" to take the extensions back.
  package func extend(by text: String) throws -> [String] {
    let assignments = schedule.assignments(in: item)
    let dues = assignments.compactMap(\.rules.due)
    if text == "none" { return try grant(in: [item.scope], of: assignments, due: nil, seconds: nil) }
    if let seconds = TypedDuration.seconds(text) {
      guard let classDue = dues.last else {
        throw UsageError(
          "\(item.name) has no due date that \"\(text)\" could be added to: set one in \(SettingsFile.name)")
      }
      let due = TimeWords.adding(seconds, to: classDue, in: timeZone)
      return try grant(in: [item.scope], of: assignments, due: due, seconds: seconds)
    }
    let date = try open.date(text, option: "give a duration such as \"2 days\", a date, or none: ")
    let namesZone = TypedDate.namesZone(text)
    guard let first = dues.first else {
      return try grant(in: [item.scope], of: assignments, due: date, namesZone: namesZone, seconds: nil) + [
        "\(item.name) has no due date, so this extension has no effect until \(SettingsFile.name) sets one."
      ]
    }
    guard let extended = dues.last(where: { $0 <= date }) else {
      throw UsageError(
        "\(TimeWords.text(date, in: timeZone)) is before the class's due date, "
          + "\(TimeWords.text(first, in: timeZone)). An extension cannot make a deadline earlier")
    }
    // The assignment is fixed now, so that the extension stays with it when due dates move.
    let chosen = assignments.filter { $0.rules.due == extended }
    return try grant(in: chosen.map(\.scope), of: chosen, due: date, namesZone: namesZone, seconds: nil)
  }

  private func grant(
    in scopes: [Scope], of assignments: [GradeItem], due: Date?, namesZone: Bool = false, seconds: Int?
  ) throws
    -> [String]
  {
    let schedule = schedule
    let before = Dictionary(grouping: try gradebook.extensions(), by: \.student)
    let words = due.map { "due \(TimeWords.text($0, in: timeZone))" } ?? "due with the class"
    var changed: Set<String> = []
    for scope in scopes {
      var basis = basis(of: scope)
      if namesZone { basis.timeZone = nil }
      let new = students.map(\.id).filter { id in
        assignments.filter { $0.overlaps(scope) }.contains { assignment in
          let all = schedule.standingExtensions(of: assignment, among: before[id] ?? [])
          guard all.unclear.isEmpty else { return true }
          let standing = all.clear.map(\.element).filter { $0.scope != .course }
          guard let due else { return !standing.isEmpty }
          return !standing.contains {
            $0.scope == scope && $0.seconds == seconds && $0.dueMilliseconds == due.milliseconds
          }
        }
      }
      changed.formUnion(new)
      try gradebook.extend(
        new, in: scope, basis: basis, dueMilliseconds: due?.milliseconds, seconds: seconds, words: words,
        reason: reason)
    }
    let after = Dictionary(grouping: try gradebook.extensions(), by: \.student)
    var longer: Set<String> = []
    let lines = assignments.compactMap { assignment -> String? in
      guard let classDue = assignment.rules.due else { return nil }
      let given = seconds.map { TimeWords.adding($0, to: classDue, in: timeZone) } ?? due ?? classDue
      let dates = students.map {
        schedule.extendedDue(of: assignment, by: after[$0.id] ?? [])?.date ?? classDue
      }
      longer.formUnion(zip(students, dates).filter { $1 > given }.map(\.0.id))
      return
        "\(subject), \(assignment.name): due \(TimeWords.text(students.count == 1 ? dates[0] : given, in: timeZone))."
    }
    let kept =
      "These have an accommodation or keep their own, longer extension: \(longer.sorted().abbreviated(to: 20))"
    let advice = due == nil ? "" : ". To shorten an extension, take it back first with \"none\"."
    let none = unchanged(due == nil && changed.isEmpty ? students.map(\.id) : [], "they have no extension")
    return try none + lines + (longer.isEmpty ? [] : [kept + advice]) + (due == nil ? [] : teamAdvice())
      + status()
  }

  /// An extension is personal, so one file can get different grades.
  private func teamAdvice() throws -> [String] {
    guard students.count == 1, schedule.assignments(in: item).contains(where: \.rules.allowsTeams) else {
      return []
    }
    let last = schedule.assignments(in: item).last ?? item
    let all = try ClassTeams(gradebook).students(gradebook.students(), in: last)
    guard let student = all.first(where: { $0.id == students[0].id }) else { return [] }
    let files = try item.weeks.flatMap { try gradebook.submittedFiles(week: $0) }.filter {
      item.overlaps($0.scope)
    }
    let team = StudentDirectory(all).team(student.team).map(\.id).sorted()
    let members = files.last { $0.students.contains(student.id) }?.students ?? team
    let others = members.filter { $0 != student.id }
    guard !others.isEmpty else { return [] }
    let remedy =
      members == team
      ? "repeat the command with \("team:\(student.team)".asShellWord)"
      : "repeat the command for each of them"
    return [
      "This does not apply to the teammates of \(student.id): \(others.joined(separator: ", ")). For the whole team, \(remedy)."
    ]
  }
}

extension OpenGradebook {
  /// Gives students more time for every assignment, and returns the lines to print.
  ///
  /// - Parameter text: A duration, or "none" to take the accommodation back.
  package func accommodate(_ students: [Student], by text: String, reason: String) throws -> [String] {
    let seconds = TypedDuration.seconds(text)
    guard text == "none" || seconds ?? 0 > 0 else {
      throw UsageError("\"\(text)\" is not a duration. Give one such as \"2 days\", or none")
    }
    var standing: [String: Int] = [:]
    for granted in try gradebook.extensions() where granted.scope == .course {
      standing[granted.student] = granted.seconds.map { max($0, standing[granted.student] ?? 0) }
    }
    func words(_ seconds: Int?) -> String {
      seconds.map { "\(TimeWords.duration(seconds: $0).english) more for every assignment" }
        ?? "no accommodation"
    }
    let new = students.map(\.id).filter { id in
      seconds.map { $0 > standing[id] ?? 0 } ?? (standing[id] != nil)
    }
    try gradebook.extend(
      new, in: .course, dueMilliseconds: nil, seconds: seconds, words: words(seconds), reason: reason)
    return students.map { student in
      guard let seconds, let longer = standing[student.id], longer > seconds else {
        return "\(student.id) has \(words(seconds))."
      }
      return "\(student.id) keeps \(words(longer)). To shorten that, take it back first with \"none\"."
    }
  }
}
