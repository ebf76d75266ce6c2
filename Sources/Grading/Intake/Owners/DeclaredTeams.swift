import GradebookDatabase
import Rosters
import SharedRecords

/// Decides which of the teammates that a file names it counts for, from the forms of all files so far.
///
/// A student's own work is never replaced because another student names them.
struct DeclaredTeams {
  private let gradebook: Gradebook
  private let scope: Scope
  /// By file and digest.
  private var all: [[String]: FileDeclaration] = [:]
  private var keysBySender: [String: Set<[String]>] = [:]
  private var starters: Set<String> = []

  init(_ gradebook: Gradebook, scope: Scope) throws {
    self.gradebook = gradebook
    self.scope = scope
    for declaration in try gradebook.declarations(week: scope.week) where declaration.scope.overlaps(scope) {
      if declaration.scope.isAsWide(as: scope) { remember(declaration) }
    }
  }

  /// Records a file's declaration, and returns it as it is recorded. A file that is read again keeps its time.
  mutating func record(_ new: FileDeclaration) throws -> FileDeclaration {
    let former = all[[new.file, new.digest]]
    var declaration = new
    declaration.milliseconds = former?.milliseconds ?? new.milliseconds
    declaration.scope = former?.scope ?? new.scope
    if declaration != former { try gradebook.record(declaration) }
    remember(declaration)
    return declaration
  }

  /// The ids of the teammates that a file names. If its code was sent again or its form had a mistake, the later form applies too.
  func teammates(namedBy file: FileDeclaration) -> Set<String> {
    let withSameCode = fromSameSenders(as: file).filter {
      $0.digest == file.digest && $0.milliseconds >= file.milliseconds
    }
    return Set(withSameCode.flatMap(\.teammates)).union(correction(of: file)?.teammates ?? [])
  }

  /// For a file with a mistake, the sender's first later file without one.
  func correction(of file: FileDeclaration) -> FileDeclaration? {
    guard file.hasMistake else { return nil }
    return fromSameSenders(as: file).first {
      $0.milliseconds > file.milliseconds && !$0.hasMistake && (!$0.isBlank || $0.digest == file.digest)
    }
  }

  /// The files whose owners a new file can change: its senders' and its teammates'.
  func files(affectedBy file: FileDeclaration) -> [FileDeclaration] {
    files(from: file.senders.union(file.teammates)).filter { scope.isAsWide(as: $0.scope) }
  }

  /// Whether the newest file of a student names any of some others.
  func newestFile(of student: String, namesAnyOf others: [String]) -> Bool {
    let own = files(from: [student]).filter { !$0.isBlank }
    return own.contains {
      $0.milliseconds == own.last?.milliseconds && !$0.teammates.isDisjoint(with: others)
    }
  }

  /// Whether a student has no roster team, and no work other than that of `owners`.
  func isFree(_ student: Student, toJoin owners: [String], _ recorder: SubmissionRecorder) -> Bool {
    TeamName.mayMeanNone(student.team)
      && recorder.digests(of: student.id).isSubset(of: starters.union(owners.flatMap(recorder.digests)))
  }

  private func fromSameSenders(as file: FileDeclaration) -> [FileDeclaration] {
    files(from: file.senders).filter { $0.scope.isAsWide(as: file.scope) }
  }

  /// The oldest first.
  private func files(from senders: Set<String>) -> [FileDeclaration] {
    Set(senders.flatMap { keysBySender[$0, default: []] }).compactMap { all[$0] }
      .sorted { ($0.milliseconds, $0.file) < ($1.milliseconds, $1.file) }
  }

  private mutating func remember(_ declaration: FileDeclaration) {
    let key = [declaration.file, declaration.digest]
    for sender in all[key]?.senders ?? [] { keysBySender[sender]?.remove(key) }
    for sender in declaration.senders { keysBySender[sender, default: []].insert(key) }
    all[key] = declaration
    if declaration.isStarter { starters.insert(declaration.digest) }
  }
}

extension FileDeclaration {
  /// Whether it has neither work nor a team, as from a new course folder.
  var isBlank: Bool { isStarter && teammates.isEmpty }
}
