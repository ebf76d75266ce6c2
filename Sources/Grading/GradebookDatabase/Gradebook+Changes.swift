import GRDB
import Platform
import SharedRecords

/// More time for one student. For the whole course, it is a standing accommodation.
public struct Extension: Sendable, Equatable {
  public var student: String
  public var scope: Scope
  /// The due date that the student was given.
  public var dueMilliseconds: Int?
  /// How much longer than the class, if it was given as a duration.
  public var seconds: Int?
  public var reason: String
  public var who: String
  /// What it was about; nil for an accommodation.
  public var basis: DecisionBasis?

  package init(
    student: String, scope: Scope, dueMilliseconds: Int?, seconds: Int? = nil, reason: String, who: String
  ) {
    self.seconds = seconds
    self.student = student
    self.scope = scope
    self.dueMilliseconds = dueMilliseconds
    self.reason = reason
    self.who = who
  }

  /// Whether it takes back the earlier extensions in its scope.
  public var isRevocation: Bool { dueMilliseconds == nil && seconds == nil }
}

/// Points that somebody gave or took.
public struct Adjustment: Sendable, Equatable {
  public var student: String
  public var scope: Scope
  /// Hundredths of a point.
  public var hundredths: Int
  public var reason: String
  public var who: String
  public var milliseconds: Int
  /// What it was about.
  public var basis: DecisionBasis?

  package init(
    student: String, scope: Scope, hundredths: Int, reason: String, who: String, milliseconds: Int
  ) {
    self.student = student
    self.scope = scope
    self.hundredths = hundredths
    self.reason = reason
    self.who = who
    self.milliseconds = milliseconds
  }
}

extension Gradebook {
  /// Gives several students the same extension, all or none. Without a date and a duration, it takes theirs back.
  ///
  /// - Parameter words: the change as the log tells it.
  public func extend(
    _ students: [String], in scope: Scope, basis: DecisionBasis? = nil, dueMilliseconds: Int?,
    seconds: Int? = nil, words: String,
    reason: String
  ) throws {
    try write { database in
      for student in students {
        try demand(student, in: database)
        let change = try log(
          scope == .course ? .accommodated : .extended, student: student, in: scope, words, reason: reason,
          in: database)
        try database.execute(
          sql: """
            INSERT INTO extension (change, student, dueMilliseconds, seconds, isCumulative, week, assignment, stages)
            VALUES (?, ?, ?, ?, 1, ?, ?, ?)
            """, arguments: [change, student, dueMilliseconds, seconds] + scope.columns)
        try basis?.insert(for: change, in: database)
      }
    }
  }

  /// Gives several students the same adjustment, all or none. Adjustments add up; one is taken back by its opposite.
  public func adjust(
    _ students: [String], in scope: Scope, basis: DecisionBasis? = nil, hundredths: Int, reason: String
  ) throws {
    let points =
      "\(hundredths < 0 ? "−" : "+")\(Decimals.text(hundredths: abs(hundredths))) \(abs(hundredths) == 100 ? "point" : "points")"
    try write { database in
      for student in students {
        try demand(student, in: database)
        let change = try log(.adjusted, student: student, in: scope, points, reason: reason, in: database)
        try database.execute(
          sql:
            "INSERT INTO adjustment (change, student, hundredths, week, assignment, stages) VALUES (?, ?, ?, ?, ?, ?)",
          arguments: [change, student, hundredths] + scope.columns)
        try basis?.insert(for: change, in: database)
      }
    }
  }

  func demand(_ student: String, in database: Database) throws {
    let sql = "SELECT EXISTS (SELECT 1 FROM studentEntry WHERE student = ?)"
    guard try Bool.fetchOne(database, sql: sql, arguments: [student]) == true else {
      throw GradebookError.refused("there is no student \"\(student)\" in \(file).")
    }
  }

  /// The extensions and their revocations, the oldest first.
  public func extensions() throws -> [Extension] {
    try read { database in
      let (ids, names) = (try IDHistory(in: database), try IDHistory.ofAssignments(in: database))
      let bases = try DecisionBasis.all(in: database)
      return try Row.fetchAll(
        database,
        sql: """
          SELECT extension.*, change.reason, change.who FROM extension JOIN change ON change.id = extension.change
          WHERE isCumulative OR extension.id IN (SELECT MAX(id) FROM extension WHERE NOT isCumulative GROUP BY student, week)
          ORDER BY extension.id
          """
      ).map {
        var granted = Extension(
          student: ids.student(of: $0), scope: names.scope(of: $0), dueMilliseconds: $0["dueMilliseconds"],
          seconds: $0["seconds"], reason: $0["reason"], who: $0["who"])
        granted.basis = bases[$0["change"]]
        return granted
      }
    }
  }

  /// All adjustments, the oldest first.
  public func adjustments() throws -> [Adjustment] {
    try read { database in
      let (ids, names) = (try IDHistory(in: database), try IDHistory.ofAssignments(in: database))
      let bases = try DecisionBasis.all(in: database)
      return try Row.fetchAll(
        database,
        sql: """
          SELECT adjustment.*, change.reason, change.who, change.milliseconds
          FROM adjustment JOIN change ON change.id = adjustment.change ORDER BY adjustment.id
          """
      ).map {
        var adjustment = Adjustment(
          student: ids.student(of: $0), scope: names.scope(of: $0), hundredths: $0["hundredths"],
          reason: $0["reason"],
          who: $0["who"], milliseconds: $0["milliseconds"])
        adjustment.basis = bases[$0["change"]]
        return adjustment
      }
    }
  }
}
