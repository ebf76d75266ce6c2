import GradebookDatabase
import Settings

/// Who worked with whom in each assignment.
///
/// An assignment follows the roster's teams until it has a submission, a mark, or teams that were named for it.
package struct ClassTeams {
  private let records: TeamRecords

  package init(_ gradebook: Gradebook) throws { records = try gradebook.teamRecords() }

  /// The last change that named teams for an assignment.
  package func lastNaming(in assignment: GradeItem) -> Int64? {
    records.named.last { assignment.overlaps($0.scope) }?.change
  }

  /// The change from which on an assignment no longer follows the roster.
  private func fixing(of assignment: GradeItem) -> Int64? {
    (records.firstWork + records.named.map { ($0.scope, $0.change) }).filter { assignment.overlaps($0.scope) }
      .map(\.change).min()
  }

  /// Whether a new roster changes an assignment's teams.
  package func followsRoster(_ assignment: GradeItem) -> Bool { fixing(of: assignment) == nil }

  /// The students, each with their team in an assignment.
  package func students(_ students: [Student], in assignment: GradeItem) -> [Student] {
    let end = fixing(of: assignment) ?? .max
    var teams = Dictionary(records.roster.filter { $0.change <= end }.map { ($0.student, $0.team) }) { $1 }
    // Students who joined the class later, such as a second section, bring their teams but join no earlier one.
    let taken = Set(teams.values.map { $0.lowercased() })
    for entry in records.roster where teams[entry.student] == nil {
      teams[entry.student] = taken.contains(entry.team.lowercased()) ? "" : entry.team
    }
    for entry in records.named where assignment.overlaps(entry.scope) { teams[entry.student] = entry.team }
    return students.map { student in
      var student = student
      student.team = teams[student.id] ?? ""
      return student
    }
  }

  /// The students with their teams in an assignment; nil if it has no teams, so that a team's name can only mean the roster's.
  package func studentsInTeams(_ roster: [Student], in assignment: GradeItem) -> [Student]? {
    let own = students(roster, in: assignment)
    return own.allSatisfy(\.team.isEmpty) ? nil : own
  }

  /// Records teams for an assignment, by student id, unless they were named for it already.
  package func name(
    _ teams: [String: String], for assignment: GradeItem, reason: String, in gradebook: Gradebook
  )
    throws
  {
    let named = Dictionary(
      records.named.filter { assignment.overlaps($0.scope) }.map { ($0.student, $0.team) }
    ) { $1 }
    try gradebook.setTeams(teams.filter { named[$0] != $1 }, in: assignment.scope, reason: reason)
  }

  /// Gives assignments the teams of today's roster.
  package static func useRoster(in assignments: [GradeItem], of gradebook: Gradebook) throws {
    let teams = Dictionary(try (gradebook.students() + gradebook.removedStudents()).map { ($0.id, $0.team) })
    { $1 }
    for assignment in assignments {
      try ClassTeams(gradebook).name(teams, for: assignment, reason: "--update-teams", in: gradebook)
    }
  }

  /// Whether a team's name has meant other members in an earlier roster.
  package func hadOtherMembers(_ team: String) -> Bool {
    let histories = Dictionary(grouping: records.roster, by: \.student).values.map { entries in
      entries.map { $0.team.lowercased() }.drop(while: \.isEmpty)
    }
    let name = team.lowercased()
    let members = histories.filter { $0.contains(name) }
    return members.contains { $0.last != name }
      || (members.contains { $0.first == name } && members.contains { $0.first != name })
  }
}

extension [Student] {
  /// The ids of the students whose teammates are not the same in another list of the same students.
  package func withOtherTeammates(than others: [Student]) -> Set<String> {
    guard map(\.team) != others.map(\.team) else { return [] }
    let (own, other) = (StudentDirectory(self), StudentDirectory(others))
    func mates(_ student: Student, _ directory: StudentDirectory) -> Set<String> {
      Set(directory.team(student.team).map(\.id) + [student.id])
    }
    return Set(zip(self, others).filter { mates($0, own) != mates($1, other) }.map(\.0.id))
  }
}
