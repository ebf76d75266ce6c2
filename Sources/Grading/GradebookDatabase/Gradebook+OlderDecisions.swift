import Foundation
import GRDB
import SharedRecords

/// A decision from before gradebook 11, which has no basis yet.
package struct OlderDecision {
  /// The work that it names, as it was called then.
  package let scope: Scope
  /// When it was made.
  package let milliseconds: Int
  /// The settings that were in use then, followed by all later ones.
  package let settings: [String]
}

extension Gradebook {
  /// Gives each older decision a basis. That needs the course's units, so the migration cannot do it.
  package func completeOlderDecisions(with basis: (OlderDecision) -> DecisionBasis) throws {
    let sql = """
      SELECT decision.*, milliseconds, (SELECT text FROM document WHERE id = \(GradebookSchema.settingsInUse(at: "decision.change"))) AS settings
      FROM (
        SELECT change, week, assignment, stages FROM extension
        UNION ALL SELECT change, week, assignment, stages FROM adjustment
        UNION ALL SELECT change, week, assignment, stages FROM override
      ) AS decision JOIN change ON id = decision.change
      WHERE decision.week <> '' AND decision.change NOT IN (SELECT change FROM decisionBasis)
      """
    let rows = try read { try Row.fetchAll($0, sql: sql) }
    guard !rows.isEmpty else { return }
    // As a part of the migration, this also changes the copy of a file that cannot be written.
    try transaction(.immediate) { database in
      let uses: [(change: Int64, text: String)] = try Row.fetchAll(
        database,
        sql: "SELECT settingsUse.change, text FROM settingsUse JOIN document ON id = document ORDER BY 1"
      ).map { ($0[0], $0[1]) }
      for row in rows {
        let change: Int64 = row["change"]
        let later = uses.filter { $0.change > change }.map(\.text)
        let decision = OlderDecision(
          scope: Scope(row), milliseconds: row["milliseconds"], settings: [row["settings"] ?? ""] + later)
        try basis(decision).insert(for: change, in: database)
      }
    }
  }
}
