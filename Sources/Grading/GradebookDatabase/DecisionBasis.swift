import Foundation
import GRDB
import SharedRecords

/// The work that a decision was about when it was made. With it, the decision keeps its meaning when the settings change.
public struct DecisionBasis: Sendable, Hashable {
  /// The assignments, by the names that they have now if they were renamed. A decision about a week can have several.
  public let assignments: [String]
  /// The ids of the stages that gave points, in the order of their deadlines; none for work that a person marks.
  public let stages: [String]
  /// Those of them whose deadline had passed.
  public let dueStages: [String]
  /// The points of that work, without a bonus.
  public let maxPoints: Int
  /// The course's time zone; nil if the decision's date named a zone of its own.
  public var timeZone: TimeZone?

  /// Creates a basis that is not recorded yet.
  public init(
    assignments: [String], stages: [String], dueStages: [String], maxPoints: Int, timeZone: TimeZone?
  ) {
    self.assignments = assignments
    self.stages = stages
    self.dueStages = dueStages
    self.maxPoints = maxPoints
    self.timeZone = timeZone
  }
}

extension DecisionBasis {
  /// The basis of each decision that has one, by its change.
  static func all(in database: Database) throws -> [Int64: DecisionBasis] {
    let names = try IDHistory(in: database, table: "assignmentRenaming")
    var bases: [Int64: DecisionBasis] = [:]
    let rows = try Row.fetchCursor(
      database, sql: "SELECT change, assignments, stages, dueStages, maxPoints, timeZone FROM decisionBasis")
    while let row = try rows.next() {
      func list(at column: Int) -> [String] { Scope.stages(in: row[column]) ?? [] }
      bases[row[0]] = DecisionBasis(
        assignments: list(at: 1).map { names.current($0, asOf: row[0]) }, stages: list(at: 2),
        dueStages: list(at: 3), maxPoints: row[4],
        timeZone: (row[5] as String?).flatMap(TimeZone.init(identifier:)))
    }
    return bases
  }

  func insert(for change: Int64, in database: Database) throws {
    try database.execute(
      sql: "INSERT OR IGNORE INTO decisionBasis VALUES (?, ?, ?, ?, ?, ?)",
      arguments: [
        change, Scope.column(for: assignments), Scope.column(for: stages), Scope.column(for: dueStages),
        maxPoints,
        timeZone?.identifier,
      ])
  }
}
