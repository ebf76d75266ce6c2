import GRDB

/// Where a student last worked in a unit.
package struct Place: Sendable, Equatable {
  /// The name of the unit or project.
  package let week: String
  /// The stage's id; nil if the student has not worked on a particular one.
  package let stage: String?
}

extension ProgressStore {
  /// The place in each unit, the latest first.
  package func places() throws -> [Place] {
    try read { database in
      try Row.fetchAll(database, sql: "SELECT * FROM place ORDER BY id DESC").map {
        Place(week: $0["week"], stage: $0["stage"])
      }
    }
  }

  /// Makes a unit the latest one. Without a stage, it keeps the one that it had.
  package func recordPlace(week: String, stage: String? = nil) throws {
    try write { database in
      try database.execute(
        sql:
          "REPLACE INTO place (week, stage) VALUES (?1, COALESCE(?2, (SELECT stage FROM place WHERE week = ?1)))",
        arguments: [week, stage])
    }
  }
}
