import GRDB
import SharedRecords

/// What the teams of each assignment are computed from. Each record has the number of its change in the log.
public struct TeamRecords: Sendable {
  /// A student's team from some change on.
  public struct Entry: Sendable, Equatable {
    /// When it was recorded.
    public let change: Int64
    /// The student's id.
    public let student: String
    /// The assignment that it was named for, or the course.
    public let scope: Scope
    /// Empty for no team.
    public let team: String
  }

  /// The teams of the class's rosters, the oldest first.
  public let roster: [Entry]
  /// The teams that were named for an assignment, the oldest first.
  public let named: [Entry]
  /// When the first submission or mark of each scope was recorded.
  public let firstWork: [(scope: Scope, change: Int64)]
}

extension Gradebook {
  /// Reads what the teams are computed from.
  public func teamRecords() throws -> TeamRecords {
    try read { database in
      let (ids, names) = (try IDHistory(in: database), try IDHistory.ofAssignments(in: database))
      func entries(_ sql: String) throws -> [TeamRecords.Entry] {
        try Row.fetchAll(database, sql: sql).map {
          TeamRecords.Entry(
            change: $0["change"], student: ids.student(of: $0), scope: names.scope(of: $0), team: $0["team"])
        }
      }
      let work = try Row.fetchAll(
        database,
        sql: """
          SELECT MIN(change) AS change, week, assignment, stages FROM submission GROUP BY week, stages
          UNION ALL SELECT change, week, assignment, stages FROM override WHERE kind = 'mark'
          """)
      return TeamRecords(
        roster: try entries(
          """
          SELECT change, student, team, '' AS week, NULL AS assignment, '' AS stages FROM studentEntry
          WHERE isEnrolled ORDER BY id
          """),
        named: try entries("SELECT * FROM teamEntry ORDER BY id"),
        firstWork: work.map { (names.scope(of: $0), $0["change"]) })
    }
  }

  /// Records the teams of some students in one assignment, all or none.
  ///
  /// - Parameter teams: By student id.
  public func setTeams(_ teams: [String: String], in scope: Scope, reason: String) throws {
    try write { database in
      for (student, team) in teams.sorted(by: { $0.key < $1.key }) {
        try demand(student, in: database)
        let change = try log(
          .teamed, student: student, in: scope, team.isEmpty ? "no team" : team, reason: reason, in: database)
        try database.execute(
          sql:
            "INSERT INTO teamEntry (change, student, team, week, assignment, stages) VALUES (?, ?, ?, ?, ?, ?)",
          arguments: [change, student, team] + scope.columns)
      }
    }
  }

  /// The team cells that were last read in the roster at a path, by the id in their row.
  public func teamCells(inRosterAt path: String) throws -> [String: String] {
    try read { database in
      let rows = try Row.fetchAll(
        database, sql: "SELECT student, team FROM rosterTeam WHERE path = ? ORDER BY id", arguments: [path])
      return Dictionary(rows.map { ($0[0], $0[1]) }) { $1 }
    }
  }

  /// Remembers team cells that were read.
  public func remember(teamCells: [String: String], inRosterAt path: String) throws {
    try write { database in
      for (student, team) in teamCells {
        try database.execute(
          sql: "INSERT INTO rosterTeam (path, student, team) VALUES (?, ?, ?)",
          arguments: [path, student, team])
      }
    }
  }
}
