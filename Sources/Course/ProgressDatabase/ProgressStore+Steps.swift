import GRDB
import Localization

/// The step of a stage that a student is on.
package struct StepPosition: Sendable, Equatable {
  /// The stage's id.
  package let stage: String
  /// Counted from 1.
  package let number: Int
  /// How many steps the stage has.
  package let count: Int
  /// The highest number so far. It is above `number` if an edit has broken an earlier step.
  package let furthest: Int

  /// "step 3 of 7"
  package var text: Text { "step \(number) of \(count)" }

  /// The name under which this step's hint is recorded, in place of a stage's id.
  package var hintKey: String { "\(stage)/\(number)" }
}

extension ProgressStore {
  /// The position in each stage whose steps the student is following, the latest first.
  package func stepPositions() throws -> [StepPosition] {
    try read { database in
      try Row.fetchAll(database, sql: "SELECT * FROM stepPosition ORDER BY id DESC").map {
        StepPosition(stage: $0["stage"], number: $0["number"], count: $0["count"], furthest: $0["furthest"])
      }
    }
  }

  /// The position in one stage; nil unless the student is following its steps.
  package func stepPosition(in stage: String) throws -> StepPosition? {
    try stepPositions().first { $0.stage == stage }
  }

  /// Records the first step of a stage that does not pass; nil if all do.
  package func recordStep(_ number: Int?, of count: Int, stage: String) throws {
    try write { database in
      guard let number else {
        return try database.execute(sql: "DELETE FROM stepPosition WHERE stage = ?", arguments: [stage])
      }
      let furthest = try Int.fetchOne(
        database, sql: "SELECT furthest FROM stepPosition WHERE stage = ?", arguments: [stage])
      try database.execute(
        sql: "REPLACE INTO stepPosition (stage, number, count, furthest) VALUES (?, ?, ?, ?)",
        arguments: [stage, number, count, max(number, furthest ?? 0)])
    }
  }
}
