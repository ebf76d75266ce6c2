import GradebookDatabase
import Rosters
import Settings

/// The teams that one intake gives files to: those of the assignments that the files count for.
struct IntakeTeams {
  /// The class, each student with their team in the last of the assignments.
  let students: [Student]
  /// The last change that named teams for any of the assignments; later than any if the instructor asks for today's.
  let lastNaming: Int64?
  private let names: [String]
  /// The class with its teams in each of the assignments.
  private let all: [[Student]]
  /// The ids of the students who have other teammates in an earlier one of the assignments.
  let divided: Set<String>
  /// The ids of those who have other teammates on today's roster, unless the teams were named.
  private let regrouped: Set<String>

  /// - Parameter usesRoster: Whether today's roster replaces the teams of the assignments.
  init(_ gradebook: Gradebook, roster: [Student], in assignments: [GradeItem], usesRoster: Bool) throws {
    if usesRoster { try ClassTeams.useRoster(in: assignments, of: gradebook) }
    let teams = try ClassTeams(gradebook)
    all = assignments.map { teams.students(roster, in: $0) }
    students = all.last ?? roster
    names = assignments.map(\.name)
    lastNaming = usesRoster ? .max : assignments.compactMap(teams.lastNaming).max()
    divided = Set(all.dropLast().flatMap(students.withOtherTeammates))
    regrouped = lastNaming == nil ? students.withOtherTeammates(than: roster) : []
  }

  /// Leaves a file to the instructor if it would count for several assignments with different teams.
  func checked(_ owner: Ownership) -> Ownership {
    guard case .known(let owners, let basis) = owner, basis != .hand,
      owners.contains(where: { divided.contains($0.id) })
    else { return owner }
    let ids = Set(owners.map(\.id))
    let teammates = all.flatMap { students in
      let teams = Set(students.filter { ids.contains($0.id) }.map { $0.team.lowercased() })
      return students.filter { !$0.team.isEmpty && teams.contains($0.team.lowercased()) }
    }
    return .uncertain(
      reason:
        "it would count for \(names.joined(separator: ", ")), whose teams differ. Grade it with --assignment",
      candidates: (owners + teammates).uniqued())
  }

  /// Says if some files did not go to today's teams.
  func remarks(about owners: [Ownership]) -> [String] {
    guard owners.flatMap(\.students).contains(where: { regrouped.contains($0.id) }) else { return [] }
    return [
      "the files count for the teams of \(names.joined(separator: ", ")), which a later roster did not change. "
        + "If those teams were wrong, repeat the command with --update-teams"
    ]
  }
}
