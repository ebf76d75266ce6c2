import GradebookDatabase
import Platform
import Rosters
import SharedRecords

/// Keeps each file with the team that it had when it was first taken in, until the instructor names other teams for its assignment.
struct RecordedTeams {
  private let gradebook: Gradebook
  private let scope: Scope
  /// The last change that named teams for the assignment.
  private let lastNaming: Int64?
  /// The record of each file, by its name and digest.
  private var files: [[String]: SubmittedFile]
  /// The files whose team is not the assignment's.
  private var kept: [String] = []

  init(_ gradebook: Gradebook, scope: Scope, lastNaming: Int64?) throws {
    self.gradebook = gradebook
    self.scope = scope
    self.lastNaming = lastNaming
    let all = try gradebook.submittedFiles(week: scope.week).filter { $0.scope.overlaps(scope) }
    files = Dictionary(all.map { ([$0.source, $0.digest], $0) }) { $1 }
  }

  private func isOutdated(_ file: SubmittedFile) -> Bool { file.lastChange < lastNaming ?? .min }

  var remarks: [String] {
    guard !kept.isEmpty else { return [] }
    return [
      "these files keep the team that they were graded with, although the teams have changed: \(kept.abbreviated(to: 20)). "
        + "If the earlier teams were wrong, repeat the command with --update-teams"
    ]
  }

  /// The owners of a file, given those that the assignment's teams would give it.
  mutating func owners(of file: FoundFile, digest: String?, today: Ownership, _ directory: StudentDirectory)
    -> Ownership
  {
    guard let digest, let recorded = files[[file.source, digest]], case let team = recorded.students,
      Set(team) != Set(today.students.map(\.id)), !isOutdated(recorded) || today.students.isEmpty
    else { return today }
    switch today {
    case .ignored, .known(_, .hand): return today
    case .known, .uncertain:
      kept.append("\(file.source) (\(team.joined(separator: ", ")))")
      return .known(team.map(directory.student(withID:)), .formerTeam)
    }
  }

  /// The ids of a file's recorded owners; none if it is not recorded.
  func owners(of declaration: FileDeclaration) -> [String] {
    files[[declaration.source, declaration.digest]]?.students ?? []
  }

  /// Adds owners to a recorded file, and returns those who were not among them.
  mutating func add(_ students: [String], to declaration: FileDeclaration) throws -> [String] {
    let key = [declaration.source, declaration.digest]
    guard var record = files[key], !isOutdated(record) else { return [] }
    let new = students.filter { !record.students.contains($0) }
    guard !new.isEmpty else { return [] }
    record.students = (record.students + new).sorted()
    try gradebook.record(record)
    files[key] = record
    return new
  }

  /// Records the owners of a new file, and those that the instructor changed. Returns the submissions that this withdraws.
  mutating func record(_ owners: [Student], of file: FoundFile, digest: String, basis: Ownership.Basis) throws
    -> [Submission]
  {
    let record = SubmittedFile(scope: scope, source: file.source, digest: digest, students: owners.map(\.id))
    let former = files[[file.source, digest]]
    guard former.map({ $0.students != record.students && (isOutdated($0) || basis == .hand) }) ?? true else {
      return []
    }
    let withdrawn = try Set(former?.students ?? []).subtracting(record.students).sorted().flatMap { student in
      try gradebook.submissions(week: scope.week, student: student).filter {
        $0.digest == digest && $0.source == file.source && $0.scope.overlaps(scope)
      }
    }
    try gradebook.record(record, withdrawing: withdrawn)
    files[[file.source, digest]] = record
    return withdrawn
  }
}
