import GRDB
import SharedRecords

/// Who sent a file, and whom its `SUBMISSION.md` names. Files that arrive later are compared with it.
package struct FileDeclaration: Sendable, Equatable {
  /// What it was submitted for, within one week.
  package var scope: Scope
  /// Identifies the file, as in `Hold.file`.
  package let file: String
  /// Its name, as in `Submission.source`.
  package let source: String
  /// The digest of its graded sources.
  package let digest: String
  /// When it was sent, or first read if that is not known.
  package var milliseconds: Int
  /// The ids of the students who sent it, without their teammates.
  package let senders: Set<String>
  /// The ids of the other students that it names as the team.
  package var teammates: Set<String> = []
  /// A name under "Team" that fits no student.
  package var unknownTeammate: String?
  /// The id of its stated author, if that is neither a sender nor a teammate.
  package var otherAuthor: String?
  /// Whether its code is the untouched starter.
  package var isStarter: Bool = false

  /// Creates the declaration of a file that names nobody.
  package init(
    scope: Scope, file: String, source: String, digest: String, milliseconds: Int, senders: Set<String>
  ) {
    self.scope = scope
    self.file = file
    self.source = source
    self.digest = digest
    self.milliseconds = milliseconds
    self.senders = senders
  }

  /// Whether it names an unknown teammate or another author.
  package var hasMistake: Bool { unknownTeammate != nil || otherAuthor != nil }
}

extension Gradebook {
  /// The declarations of a week's files, or of those with one name. The oldest record is first.
  package func declarations(week: String, source: String? = nil) throws -> [FileDeclaration] {
    try read { database in
      let ids = try IDHistory(in: database)
      let sql = "SELECT * FROM fileDeclaration WHERE week = ? AND source = COALESCE(?, source) ORDER BY id"
      return try Row.fetchAll(database, sql: sql, arguments: [week, source]).map { row in
        func current(_ id: String) -> String { ids.current(id, asOf: row["lastChange"]) }
        var declaration = FileDeclaration(
          scope: Scope(row), file: row["file"], source: row["source"], digest: row["digest"],
          milliseconds: row["milliseconds"],
          senders: Set(try decoded([String].self, row["senders"]).map(current)))
        declaration.teammates = Set(try decoded([String].self, row["teammates"]).map(current))
        declaration.unknownTeammate = row["unknownTeammate"]
        declaration.otherAuthor = (row["otherAuthor"] as String?).map(current)
        declaration.isStarter = row["isStarter"]
        return declaration
      }
    }
  }

  /// Records a new or changed declaration.
  package func record(_ new: FileDeclaration) throws {
    try write { try Self.insert(new, in: $0) }
  }

  /// The digests of untouched starters.
  static func starters(in database: Database) throws -> Set<String> {
    try String.fetchSet(database, sql: "SELECT digest FROM fileDeclaration WHERE isStarter")
  }

  /// Notes that a submission from another gradebook is an untouched starter, if it is.
  static func mergeStarter(_ new: NewSubmission, in database: Database) throws {
    guard new.isStarter == true, try !starters(in: database).contains(new.digest) else { return }
    var declaration = FileDeclaration(
      scope: new.scope, file: new.source, source: new.source, digest: new.digest,
      milliseconds: new.receivedMilliseconds, senders: [new.student])
    declaration.isStarter = true
    try insert(declaration, in: database)
  }

  private static func insert(_ new: FileDeclaration, in database: Database) throws {
    let values: StatementArguments = try [
      Self.lastChange(in: database), new.file, new.source, new.digest, new.milliseconds,
      Self.json(new.senders.sorted()),
      Self.json(new.teammates.sorted()), new.unknownTeammate, new.otherAuthor, new.isStarter,
    ]
    try database.execute(
      sql: """
        INSERT INTO fileDeclaration (lastChange, file, source, digest, milliseconds, senders, teammates, unknownTeammate,
          otherAuthor, isStarter, week, assignment, stages)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
        """, arguments: values + new.scope.columns)
  }
}
