import Foundation
import GRDB
import SharedRecords

extension Gradebook {
  /// The tables whose rows have a `Scope`.
  private static let scopedTables: [String] = decisionTables + ["submittedFile", "fileDeclaration"]
  /// By table, the other columns with names of exercises, stages or scenarios. The log keeps the names of its time.
  private static let nameColumns: [String: [String]] = [
    "fileAssignment": ["week", "stages"], "attempt": ["week", "onlyStages"], "seedKey": ["week"],
    "rejudging": ["week"], "releasedStage": ["stage"], "releasedRun": ["scenario"],
    "decisionBasis": ["stages", "dueStages"],
  ]

  /// Every renaming, the oldest first.
  package func renamings() throws -> [Renaming] {
    try read { try Row.fetchAll($0, sql: "SELECT kind, old, new FROM renaming ORDER BY change") }
      .compactMap(Renaming.init)
  }

  /// Logs a renaming, and puts the new name into every record, in one transaction. A removal changes no record.
  ///
  /// Nearly every query selects by these names, so they are replaced once instead of being translated in each.
  package func record(_ renaming: Renaming, reason: String) throws {
    try write { database in
      let words = "the \(renaming.kind) \(renaming.old)" + (renaming.new.map { " is now \($0)" } ?? "")
      let change = try log(renaming.new == nil ? .removed : .renamed, words, reason: reason, in: database)
      try database.execute(
        sql: "INSERT INTO renaming VALUES (?, ?, ?, ?)",
        arguments: [change, renaming.kind.rawValue, renaming.old, renaming.new])
      let tables = Self.scopedTables + Self.nameColumns.keys + ["score", "reportedGrade"]
      for table in tables { try GradebookSchema.unprotect(table, in: database) }
      for table in Self.scopedTables { try apply(renaming, toScopesIn: table, in: database) }
      try applyToOutlines(renaming, in: database)
      try applyToScores(renaming, in: database)
      for (table, columns) in Self.nameColumns {
        for column in columns { try apply(renaming, to: column, of: table, in: database) }
      }
      for table in tables { try GradebookSchema.protect(table, in: database) }
    }
  }

  private func apply(_ renaming: Renaming, toScopesIn table: String, in database: Database) throws {
    let sql = "SELECT DISTINCT week, assignment, stages FROM \(table)"
    for old in try Row.fetchAll(database, sql: sql).map(Scope.init) {
      let new = renaming.applied(to: old)
      guard new != old else { continue }
      try database.execute(
        sql: """
          UPDATE OR IGNORE \(table) SET week = ?, assignment = ?, stages = ? WHERE week = ? AND assignment IS ? AND stages = ?
          """, arguments: new.columns + old.columns)
      for (before, after) in [(old.week, new.week), (old.name, new.name)] where before != after {
        try database.execute(
          sql: "UPDATE reportedGrade SET item = ? WHERE item = ?", arguments: [after, before])
      }
    }
  }

  private func apply(_ renaming: Renaming, to column: String, of table: String, in database: Database) throws
  {
    for old in try String.fetchAll(
      database, sql: "SELECT DISTINCT \(column) FROM \(table) WHERE \(column) <> ''")
    {
      let new = old.components(separatedBy: " ").map(renaming.applied(to:)).joined(separator: " ")
      guard new != old else { continue }
      // A row that exists under both names keeps the old one, under which it no longer counts.
      try database.execute(
        sql: "UPDATE OR IGNORE \(table) SET \(column) = ? WHERE \(column) = ?", arguments: [new, old])
    }
  }

  private func applyToOutlines(_ renaming: Renaming, in database: Database) throws {
    for row in try Row.fetchAll(
      database, sql: "SELECT id, text FROM document WHERE id IN (SELECT stages FROM attempt)")
    {
      var stages = try decoded([StageOutline].self, row[1])
      guard let new = renaming.new, let index = stages.firstIndex(where: { $0.id == renaming.old }) else {
        continue
      }
      guard !stages.contains(where: { $0.id == new }) else { throw Self.clash(renaming) }
      stages[index].id = new
      let text = String(decoding: try JSONEncoder.sorted.encode(stages), as: UTF8.self)
      try database.execute(
        sql: "UPDATE attempt SET stages = ? WHERE stages = ?",
        arguments: [document(text, kind: .stages, in: database), row[0] as Int64])
    }
  }

  private func applyToScores(_ renaming: Renaming, in database: Database) throws {
    for row in try Row.fetchAll(database, sql: "SELECT id, stage, name FROM scenario ORDER BY id") {
      let name = renaming.applied(to: row["name"] as String)
      guard name != row["name"] else { continue }
      let sharedAttempt = try Int64.fetchOne(
        database,
        sql: """
          SELECT attempt FROM score WHERE scenario = ?
          INTERSECT SELECT attempt FROM score JOIN scenario ON id = score.scenario WHERE name = ?
          """, arguments: [row["id"] as Int64, name])
      guard sharedAttempt == nil else { throw Self.clash(renaming) }
      try database.execute(
        sql: """
          INSERT OR IGNORE INTO scenario (stage, name, title, maxPoints)
            SELECT :stage, :name, title, maxPoints FROM scenario WHERE id = :id;
          UPDATE score SET scenario = (
            SELECT renamed.id FROM scenario AS renamed JOIN scenario AS former USING (title, maxPoints)
            WHERE former.id = :id AND renamed.stage = :stage AND renamed.name = :name
          ) WHERE scenario = :id
          """,
        arguments: [
          "id": row["id"] as Int64, "stage": renaming.applied(to: row["stage"] as String), "name": name,
        ])
    }
  }

  private static func clash(_ renaming: Renaming) -> GradebookError {
    .refused(
      "\(renaming.old) and \(renaming.new ?? "") were graded together, so one is not the other's new name. Nothing changed."
    )
  }
}

extension Renaming {
  /// Reads the columns `kind`, `old` and `new`; nil if they are empty.
  init?(_ row: Row) {
    guard let kind = (row["kind"] as String?).flatMap(Kind.init) else { return nil }
    self.init(kind, from: row["old"], to: row["new"])
  }
}
