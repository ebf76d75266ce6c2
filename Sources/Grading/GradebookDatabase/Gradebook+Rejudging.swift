import Foundation
import GRDB

/// A set of attempts made anew. They count together, once the set is applied, or never.
public struct Rejudging: Sendable, Equatable {
  public var id: String
  public var week: String
  public var who: String
  public var reason: String
  public var milliseconds: Int
}

extension Gradebook {
  /// Begins a rejudging of a week, or goes on with the one that is open there.
  ///
  /// Attempts are made for it by naming it in `NewAttempt.rejudging`.
  public func rejudge(week: String, reason: String) throws -> Rejudging {
    try write { database in
      if let open = try Self.openRejudgings(in: database).first(where: { $0.week == week }) { return open }
      let id = UUID().uuidString
      let change = try log(
        .rejudging, week: week, "rejudging \(id.prefix(8)) begins", reason: reason, in: database)
      try database.execute(
        sql: "INSERT INTO rejudging (id, change, week) VALUES (?, ?, ?)", arguments: [id, change, week])
      guard let begun = try Self.openRejudgings(in: database).first(where: { $0.id == id }) else {
        throw GradebookError.damaged(file: file)
      }
      return begun
    }
  }

  /// The rejudgings that are neither applied nor dropped.
  public func openRejudgings() throws -> [Rejudging] { try read(Self.openRejudgings) }

  /// Lets the attempts of a rejudging count, all at once.
  public func apply(_ rejudging: Rejudging, reason: String) throws {
    try end(rejudging, isApplied: true, reason: reason)
  }

  /// Leaves all points as they were. The attempts of the rejudging stay on record.
  public func drop(_ rejudging: Rejudging, reason: String) throws {
    try end(rejudging, isApplied: false, reason: reason)
  }

  private func end(_ rejudging: Rejudging, isApplied: Bool, reason: String) throws {
    try write { database in
      guard try Self.openRejudgings(in: database).contains(where: { $0.id == rejudging.id }) else {
        throw GradebookError.refused(
          "the rejudging \(rejudging.id.prefix(8)) was already applied or dropped.")
      }
      let change = try log(
        isApplied ? .applied : .dropped, week: rejudging.week, "rejudging \(rejudging.id.prefix(8))",
        reason: reason, in: database)
      try database.execute(
        sql: "INSERT INTO rejudgingEnd (rejudging, change, isApplied) VALUES (?, ?, ?)",
        arguments: [rejudging.id, change, isApplied])
    }
  }

  private static func openRejudgings(in database: Database) throws -> [Rejudging] {
    try Row.fetchAll(
      database,
      sql: """
        SELECT rejudging.id, rejudging.week, who, reason, milliseconds
        FROM rejudging JOIN change ON change.id = rejudging.change
        WHERE rejudging.id NOT IN (SELECT rejudging FROM rejudgingEnd) ORDER BY change.id
        """
    ).map { Rejudging(id: $0[0], week: $0[1], who: $0[2], reason: $0[3], milliseconds: $0[4]) }
  }
}
