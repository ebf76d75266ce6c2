import GRDB
import Platform
import SharedRecords

/// The instructor's decision about one student's grade. Of those that decide the same thing, the newest applies.
public struct Override: Sendable, Equatable {
  /// What was decided.
  public enum Kind: Sendable, Equatable {
    /// The grade, whatever is submitted or adjusted.
    case set(hundredths: Int)
    /// The work does not count in the student's total.
    case excused
    /// Undoes `set` and `excused`.
    case cleared
    /// The points for work that a person marks.
    case mark(hundredths: Int)
    /// Takes back a mark.
    case unmarked
    /// Files whose result stands although a newer toolchain might run them; nil takes that back for all files.
    case accepted(digest: String?)
    /// The submission that counts; nil leaves that to the settings again.
    case choice(digest: String?)
  }

  /// The student's id.
  public var student: String
  /// The work that it is about.
  public var scope: Scope
  /// What was decided.
  public var kind: Kind
  /// Why, as the student reads it.
  public var reason: String
  /// Who decided it.
  public var who: String
  /// What the points are out of, in an assignment that a person marks.
  public var maxPoints: Int?
  /// Whether it is a row of a table of marks.
  public var isImported: Bool = false
  /// What it was about.
  public var basis: DecisionBasis?

  /// Creates an override that is not recorded yet.
  public init(student: String, scope: Scope, kind: Kind, reason: String, who: String = "") {
    self.student = student
    self.scope = scope
    self.kind = kind
    self.reason = reason
    self.who = who
  }
}

extension Gradebook {
  /// Records overrides, all or none.
  public func record(_ overrides: [Override]) throws {
    try write { database in
      for override in overrides {
        try demand(override.student, in: database)
        let stored = override.kind.stored
        let change = try log(
          .overridden, student: override.student, in: override.scope, override.kind.description,
          reason: override.reason, in: database)
        try database.execute(
          sql: """
            INSERT INTO override (change, student, kind, hundredths, digest, maxPoints, isImported, week, assignment, stages)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
            """,
          arguments: [
            change, override.student, stored.name, stored.hundredths, stored.digest, override.maxPoints,
            override.isImported,
          ]
            + override.scope.columns)
        try override.basis?.insert(for: change, in: database)
      }
    }
  }

  /// All overrides, the oldest first.
  public func overrides() throws -> [Override] {
    try read { database in
      let (ids, names) = (try IDHistory(in: database), try IDHistory.ofAssignments(in: database))
      let bases = try DecisionBasis.all(in: database)
      return try Row.fetchAll(
        database,
        sql:
          "SELECT override.*, reason, who FROM override JOIN change ON change.id = change ORDER BY override.id"
      ).map { row in
        guard let kind = Override.Kind(row) else { throw GradebookError.damaged(file: file) }
        var override = Override(
          student: ids.student(of: row), scope: names.scope(of: row), kind: kind, reason: row["reason"],
          who: row["who"]
        )
        (override.maxPoints, override.isImported) = (row["maxPoints"], row["isImported"])
        override.basis = bases[row["change"]]
        return override
      }
    }
  }
}

extension Override.Kind {
  fileprivate init?(_ row: Row) {
    switch (row["kind"] as String, row["hundredths"] as Int?) {
    case ("set", let hundredths?): self = .set(hundredths: hundredths)
    case ("mark", let hundredths?): self = .mark(hundredths: hundredths)
    case ("excused", _): self = .excused
    case ("cleared", _): self = .cleared
    case ("unmarked", _): self = .unmarked
    case ("accepted", _): self = .accepted(digest: row["digest"])
    case ("choice", _): self = .choice(digest: row["digest"])
    default: return nil
    }
  }

  fileprivate var stored: (name: String, hundredths: Int?, digest: String?) {
    switch self {
    case .set(let hundredths): ("set", hundredths, nil)
    case .mark(let hundredths): ("mark", hundredths, nil)
    case .excused: ("excused", nil, nil)
    case .cleared: ("cleared", nil, nil)
    case .unmarked: ("unmarked", nil, nil)
    case .accepted(let digest): ("accepted", nil, digest)
    case .choice(let digest): ("choice", nil, digest)
    }
  }

  fileprivate var description: String {
    switch self {
    case .set(let hundredths): "grade set to \(Decimals.text(hundredths: hundredths))"
    case .mark(let hundredths): "marked with \(Decimals.text(hundredths: hundredths))"
    case .excused: "excused"
    case .cleared: "no longer set or excused"
    case .unmarked: "the mark is taken back"
    case .accepted(let digest?): "the result of the digest \(digest.prefix(12)) is accepted as it is"
    case .accepted(nil): "no result is accepted as it is"
    case .choice(let digest?): "the submission with the digest \(digest.prefix(12)) counts"
    case .choice(nil): "the settings choose the submission again"
    }
  }
}
