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
}

extension Gradebook {
  /// Reads what was last reported.
  public func lastReport() throws -> LastReport {
    try read { database in
      var report = LastReport(lastChange: try Self.lastChange(in: database))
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
  /// - Parameter grades: By student, then by week or assignment.
  public func recordReport(
    of grades: [String: [String: ReportedGrade]],
    logging lines: [(student: String, scope: Scope, words: String, cause: String)]
  ) throws {
    try write(isDurable: false) { database in
      for line in lines {
        try log(.grade, student: line.student, in: line.scope, line.words, reason: line.cause, in: database)
      }
      let last = try Self.lastChange(in: database)
      try database.execute(
        sql: "INSERT OR IGNORE INTO gradeReport (lastChange) VALUES (?)", arguments: [last])
      let insert = try database.makeStatement(
        sql: "INSERT INTO reportedGrade (lastChange, student, item, value, lastKnown) VALUES (?, ?, ?, ?, ?)")
      for (student, own) in grades {
        for (item, grade) in own {
          try insert.execute(arguments: [last, student, item, grade.value, grade.lastKnown])
        }
      }
    }
  }

  /// The number of the newest change in the log.
  package func lastChange() throws -> Int64 { try read(Self.lastChange) }

  static func lastChange(in database: Database) throws -> Int64 {
    try Int64.fetchOne(database, sql: "SELECT MAX(id) FROM change") ?? 0
  }
}
