import GRDB
import SharedRecords

extension Gradebook {
  /// Writes down that grades have left the gradebook, and how.
  public func recordExport(of scope: Scope, _ words: String) throws {
    try write { database in _ = try log(.exported, student: nil, in: scope, words, in: database) }
  }

  /// The changes, the newest first, of one student and week if they are named.
  public func changes(student: String? = nil, week: String? = nil) throws -> [Change] {
    try read { try Self.changes(where: "? IS NULL OR week = ? ORDER BY id DESC", [week, week], in: $0) }
      .filter { student == nil || $0.student == student }
  }

  /// Some changes, with today's student ids.
  static func changes(where condition: String, _ arguments: StatementArguments, in database: Database) throws
    -> [Change]
  {
    let (ids, names) = (try IDHistory(in: database), try IDHistory.ofAssignments(in: database))
    return try Row.fetchAll(database, sql: "SELECT * FROM change WHERE " + condition, arguments: arguments)
      .map { row in
        var change = Change(row)
        change.student = change.student.map { ids.current($0, asOf: change.id) }
        if let name = change.assignment, name == change.week {
          change.assignment = names.current(name, asOf: change.id)
          change.week = change.assignment
        }
        return change
      }
  }
}

extension Change {
  init(_ row: Row) {
    self.init(
      id: row["id"], milliseconds: row["milliseconds"], who: row["who"], action: row["action"],
      student: row["student"], week: row["week"], assignment: row["assignment"], words: row["words"],
      reason: row["reason"])
  }
}
