import Curriculum
import GradePolicy
import GradebookDatabase
import Intake
import Platform
import Rosters
import Settings
import TerminalOutput

extension OpenGradebook {
  /// Records the marks in a table, and returns the lines to print. A row that is as it was last imported changes nothing.
  package func importMarks(from path: String, for item: GradeItem, options: MarkSheet.Options) throws
    -> [String]
  {
    try requireMarked(item)
    let content = try Roster.contents(ofFile: path)
    let teams = try ClassTeams(gradebook)
    let roster = try gradebook.students() + gradebook.removedStudents()
    let own = teams.studentsInTeams(roster, in: item)
    let sheet = try MarkSheet(content, name: path, for: item, students: own ?? roster, options: options)
    let members = sheet.teams.map { "  \($0[0].team): \($0.map(\.label).joined(separator: ", "))" }
    let changed = sheet.teams.map(\.[0].team).filter(teams.hadOtherMembers)
    guard changed.isEmpty || options.usesCurrentTeams || (own != nil && !teams.followsRoster(item)) else {
      throw UsageError(
        """
        nothing was imported, because it is not clear who worked together in \(item.name): an earlier roster had other members in \
        \(changed.abbreviated(to: 20)). Today's teams are:
        \(Screen.harmless(members.joined(separator: "\n")))
        If these are right, add --current-teams. If not, first name the right ones: lab gradebook roster TABLE --assignment \(item.name)\(option)
        """)
    }
    let earlier = Dictionary(
      grouping: try gradebook.overrides().filter { item.overlaps($0.scope) }, by: \.student)
    let new = sheet.marks.flatMap {
      overrides(for: $0, in: item, after: earlier[$0.student] ?? [], from: path)
    }
    if own == nil, !sheet.teams.isEmpty {
      try teams.name(
        Dictionary(roster.map { ($0.id, $0.team) }) { $1 }, for: item, reason: "marked in \(path)",
        in: gradebook)
    }
    try record(new)
    try gradebook.remember([InputFile.input(at: path, content: content, kind: InputFile.marks)])

    let rows = try grades(of: item).rows
    let marked = Set(new.filter(\.kind.isMark).map(\.student))
    let lists: [(words: String, ids: [String])] = [
      (
        "The new mark does not apply while the grade is set or excused",
        rows.filter { marked.contains($0.student.id) && $0.pieces(of: item).contains(where: \.isFixed) }.map(
          \.student.id)
      ),
      (
        "These have an empty cell and keep their mark (lab gradebook unmark takes it back)",
        sheet.blanks.filter { earlier[$0]?.lastImported != nil }
      ),
      (
        "Without a mark, and so without a grade",
        rows.filter { $0.cells[0].state == .notSubmitted }.map(\.student.id)
      ),
    ]
    return sheet.remarks + (members.isEmpty ? [] : ["The teams in \(item.name):"] + members)
      + [
        "\(item.name): \(sheet.marks.count.counted("mark")), \(Set(new.map(\.student)).count) of them new or changed."
      ]
      + lists.filter { !$0.ids.isEmpty }.map { "\($0.words): \($0.ids.abbreviated(to: 20))" }
  }

  private func overrides(
    for mark: MarkSheet.Mark, in item: GradeItem, after own: [Override], from path: String
  ) -> [Override] {
    var row = Override(
      student: mark.student, scope: item.scope, kind: mark.hundredths.map(Override.Kind.mark) ?? .excused,
      reason: mark.comment)
    (row.isImported, row.maxPoints) = (true, row.kind.isMark ? item.maxPoints : nil)
    if let last = own.lastImported, last.kind == row.kind, last.maxPoints ?? row.maxPoints == row.maxPoints,
      row.reason.isEmpty || row.reason == last.reason
    {
      return []
    }
    // A mark in place of "EX" ends that excuse. One that the instructor gave with a command stays.
    let end = Override(student: mark.student, scope: item.scope, kind: .cleared, reason: "marked in \(path)")
    return row.kind.isMark && own.isExcusedByTable ? [row, end] : [row]
  }

  /// Gives the records of a marked assignment to the name that it has in the settings now. Returns the line to print.
  package func renameMarked(_ old: String, to word: String, reason: String) throws -> String {
    guard let new = schedule.assignment(named: word) else {
      throw UsageError("there is no assignment \"\(word)\". Change the name in \(SettingsFile.name) first")
    }
    guard new.kind == .marked else { return "\(new.name) needs no command: its records follow its stages." }
    guard !schedule.weeks.contains(where: { $0.name == old }), !suites.contains(where: { $0.week == old })
    else {
      throw UsageError("\(old) is still part of the course. Change its name in \(SettingsFile.name) first")
    }
    let students = try gradebook.changes().filter {
      $0.week == old && $0.action != Change.Action.grade.rawValue
    }.compactMap(\.student)
    guard !students.isEmpty else { return "Nothing is recorded under the name \(old), so nothing changed." }
    try gradebook.renameAssignment(old, to: new.name, reason: reason)
    return "The records of \(Set(students).count.counted("student")) in \(old) now belong to \(new.name)."
  }

  /// Lets students who have joined `lab serve` see their marks, and returns the line to print.
  package func releaseMarks(of item: GradeItem) throws -> String {
    precondition(item.kind == .marked)
    if try !gradebook.assignmentsWithReleasedMarks().contains(item.name) {
      try gradebook.releaseMarks(in: item.scope)
    }
    return
      "Students who have joined lab serve now see their mark and comment for \(item.name), also after later imports."
  }

  func requireMarked(_ item: GradeItem) throws {
    guard item.kind == .marked else {
      throw UsageError(
        "\(item.name) is graded from its stages. For marks, add an assignment with \"points:\" to \(SettingsFile.name). See: lab read assignments"
      )
    }
  }
}

/// One student's overrides in a marked assignment, in order.
extension [Override] {
  /// The student's last row in a table of marks, unless it was taken back.
  var lastImported: Override? {
    last { $0.isImported || $0.kind == .unmarked }.flatMap { $0.isImported ? $0 : nil }
  }

  /// Whether the student is excused because a table says so.
  var isExcusedByTable: Bool { last(where: \.kind.decidesGrade)?.isImported == true }
}
