import Platform
import Records

/// Keeps each file with the team that it had when it was first taken in, whatever later rosters say.
struct RecordedTeams {
  private let gradebook: Gradebook
  private let scope: Scope
  /// Whether the instructor asked for today's teams.
  private let isUpdating: Bool
  /// The ids of each file's owners, by its name and digest.
  private var teams: [[String]: [String]]
  /// The files whose team is not today's.
  private var kept: [String] = []

  init(_ gradebook: Gradebook, scope: Scope, isUpdating: Bool) throws {
    self.gradebook = gradebook
    self.scope = scope
    self.isUpdating = isUpdating
    let files = try gradebook.submittedFiles(week: scope.week).filter { $0.scope.overlaps(scope) }
    teams = Dictionary(files.map { ([$0.source, $0.digest], $0.students) }) { $1 }
  }

  var remarks: [String] {
    guard !kept.isEmpty else { return [] }
    return [
      "these files keep the team that they were graded with, although the teams have changed: \(kept.abbreviated(to: 20)). "
        + "If the earlier teams were wrong, repeat the command with --update-teams"
    ]
  }

  /// The owners of a file, given those that today's roster would give it.
  mutating func owners(of file: FoundFile, digest: String?, today: Ownership, _ directory: StudentDirectory)
    -> Ownership
  {
    guard !isUpdating, let digest, let team = teams[[file.source, digest]],
      Set(team) != Set(today.students.map(\.id))
    else { return today }
    switch today {
    case .ignored, .known(_, .hand): return today
    case .known, .uncertain:
      kept.append("\(file.source) (\(team.joined(separator: ", ")))")
      return .known(team.map { directory.students(.id, $0).first ?? Student(id: $0) }, .formerTeam)
    }
  }

  /// Records the owners of a new file, and those that the instructor changed.
  mutating func record(_ owners: [Student], of file: FoundFile, digest: String, basis: Ownership.Basis) throws
  {
    let record = SubmittedFile(scope: scope, source: file.source, digest: digest, students: owners.map(\.id))
    let former = teams[[file.source, digest]]
    guard former == nil || (former != record.students && (isUpdating || basis == .hand)) else { return }
    let withdrawn = try Set(former ?? []).subtracting(record.students).sorted().flatMap { student in
      try gradebook.submissions(week: scope.week, student: student).filter {
        $0.digest == digest && $0.source == file.source && $0.scope.overlaps(scope)
      }
    }
    try gradebook.record(record, withdrawing: withdrawn)
    teams[[file.source, digest]] = record.students
  }
}
