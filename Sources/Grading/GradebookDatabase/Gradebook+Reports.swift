import GRDB
import SharedRecords

/// A grade as the instructor last saw it.
public struct ReportedGrade: Sendable, Equatable {
  /// The points, or why there are none.
  public var value: String
  /// The last value that was a grade. It differs from `value` while the grade is pending.
  public var lastKnown: String

  /// Creates a grade that is not recorded yet.
  public init(value: String, lastKnown: String) {
    self.value = value
    self.lastKnown = lastKnown
  }
}

/// The grades as the instructor last saw them, and what has been recorded since.
public struct LastReport: Sendable {
  /// By student, then by week or assignment.
  public var grades: [String: [String: ReportedGrade]] = [:]
  /// The changes since, the oldest first; nil if there has been no report.
  public var changes: [Change]?
  /// The number of the newest change in the log.
  public var lastChange: Int64 = 0
  /// The number of the newest reported grade, which tells whether another command has reported since.
  var lastGrade: Int64 = 0
}

extension Gradebook {
  /// Reads what was last reported.
  public func lastReport() throws -> LastReport {
    try read { database in
      var report = try LastReport(
        lastChange: Self.lastChange(in: database), lastGrade: Self.lastGrade(in: database))
      guard let since = try Int64.fetchOne(database, sql: "SELECT MAX(lastChange) FROM gradeReport") else {
        return report
      }
      let ids = try IDHistory(in: database)
      let rows = try Row.fetchCursor(
        database, sql: "SELECT lastChange, student, item, value, lastKnown FROM reportedGrade ORDER BY id")
      while let row = try rows.next() {
        report.grades[ids.current(row[1], asOf: row[0]), default: [:]][row[2]] = ReportedGrade(
          value: row[3], lastKnown: row[4])
      }
      report.changes = try Self.changes(where: "id > ? ORDER BY id", [since], in: database)
      return report
    }
  }

  /// Records the grades that differ from the last report, and logs those that the instructor was told about.
  ///
  /// If another command has reported since `last`, nothing is recorded, and the next report makes up for it.
  ///
  /// - Parameters:
  ///   - grades: By student, then by week or assignment.
  ///   - last: What was read before the grades were computed.
  public func recordReport(
    of grades: [String: [String: ReportedGrade]],
    logging lines: [(student: String, scope: Scope, words: String, cause: String)],
    after last: inout LastReport
  ) throws {
    try write { database in
      guard try Self.lastGrade(in: database) == last.lastGrade else { return }
      for line in lines {
        try log(.grade, student: line.student, in: line.scope, line.words, reason: line.cause, in: database)
      }
      // The grades may not include what another command has logged meanwhile, so that is left for the next report.
      let firstUnseen = try Int64.fetchOne(
        database, sql: "SELECT MIN(id) FROM change WHERE id > ? AND action NOT IN (?, ?)",
        arguments: [last.lastChange, Change.Action.grade.rawValue, Change.Action.settings.rawValue])
      let covered = try firstUnseen.map { $0 - 1 } ?? Self.lastChange(in: database)
      try database.execute(
        sql: "INSERT OR IGNORE INTO gradeReport (lastChange) VALUES (?)", arguments: [covered])
      let insert = try database.makeStatement(
        sql: "INSERT INTO reportedGrade (lastChange, student, item, value, lastKnown) VALUES (?, ?, ?, ?, ?)")
      for (student, own) in grades {
        for (item, grade) in own {
          try insert.execute(arguments: [covered, student, item, grade.value, grade.lastKnown])
        }
      }
      last.lastGrade = try Self.lastGrade(in: database)
    }
  }

  private static func lastGrade(in database: Database) throws -> Int64 {
    try Int64.fetchOne(database, sql: "SELECT MAX(id) FROM reportedGrade") ?? 0
  }

  /// What the log has after the change of this number, the oldest first.
  package func changes(after number: Int64) throws -> [Change] {
    try read { try Self.changes(where: "id > ? ORDER BY id", [number], in: $0) }
  }

  /// The number of the newest change in the log.
  package func lastChange() throws -> Int64 { try read(Self.lastChange) }

  static func lastChange(in database: Database) throws -> Int64 {
    try Int64.fetchOne(database, sql: "SELECT MAX(id) FROM change") ?? 0
  }
}
