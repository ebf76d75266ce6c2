import GRDB

/// A due date that one student has for a week.
public struct Extension: Sendable, Equatable {
  public var student: String
  public var week: String
  /// None if an extension was taken back.
  public var dueMilliseconds: Int?
  /// How much longer than the class, if it was given as a duration.
  public var seconds: Int?
  public var reason: String
  public var who: String

  package init(
    student: String, week: String, dueMilliseconds: Int?, seconds: Int? = nil, reason: String, who: String
  ) {
    self.seconds = seconds
    self.student = student
    self.week = week
    self.dueMilliseconds = dueMilliseconds
    self.reason = reason
    self.who = who
  }
}

/// Points that somebody gave or took.
public struct Adjustment: Sendable, Equatable {
  public var student: String
  public var week: String
  /// Hundredths of a point.
  public var hundredths: Int
  public var reason: String
  public var who: String
  public var milliseconds: Int

  package init(
    student: String, week: String, hundredths: Int, reason: String, who: String, milliseconds: Int
  ) {
    self.student = student
    self.week = week
    self.hundredths = hundredths
    self.reason = reason
    self.who = who
    self.milliseconds = milliseconds
  }
}

extension Gradebook {
  /// Gives a student a due date of their own for a week; nil gives back that of the class. The newest holds.
  ///
  /// - Parameter words: the change as the log tells it.
  public func extend(
    _ student: String, week: String, dueMilliseconds: Int?, seconds: Int? = nil, words: String,
    reason: String
  ) throws {
    try extend(
      [student], week: week, dueMilliseconds: dueMilliseconds, seconds: seconds, words: words, reason: reason)
  }

  /// Gives several students the same extension, all or none.
  public func extend(
    _ students: [String], week: String, dueMilliseconds: Int?, seconds: Int?, words: String, reason: String
  ) throws {
    try write { database in
      for student in students {
        try demand(student, in: database)
        let change = try log(.extended, student: student, week: week, words, reason: reason, in: database)
        try database.execute(
          sql:
            "INSERT INTO extension (change, student, week, dueMilliseconds, seconds) VALUES (?, ?, ?, ?, ?)",
          arguments: [change, student, week, dueMilliseconds, seconds])
      }
    }
  }

  /// Gives or takes points by hand. Adjustments add up; one is taken back by its opposite.
  public func adjust(_ student: String, week: String, hundredths: Int, reason: String) throws {
    try adjust([student], week: week, hundredths: hundredths, reason: reason)
  }

  /// Gives several students the same adjustment, all or none.
  public func adjust(_ students: [String], week: String, hundredths: Int, reason: String) throws {
    let points = "\(hundredths < 0 ? "−" : "+")\(Decimals.text(hundredths: abs(hundredths))) points"
    try write { database in
      for student in students {
        try demand(student, in: database)
        let change = try log(.adjusted, student: student, week: week, points, reason: reason, in: database)
        try database.execute(
          sql: "INSERT INTO adjustment (change, student, week, hundredths) VALUES (?, ?, ?, ?)",
          arguments: [change, student, week, hundredths])
      }
    }
  }

  private func demand(_ student: String, in database: Database) throws {
    let sql = "SELECT EXISTS (SELECT 1 FROM studentEntry WHERE student = ?)"
    guard try Bool.fetchOne(database, sql: sql, arguments: [student]) == true else {
      throw GradebookError.refused("there is no student \"\(student)\" in \(file).")
    }
  }

  /// The extensions that hold.
  public func extensions() throws -> [Extension] {
    try read { database in
      try Row.fetchAll(
        database,
        sql: """
          SELECT extension.*, change.reason, change.who FROM extension JOIN change ON change.id = extension.change
          WHERE extension.id IN (SELECT MAX(id) FROM extension GROUP BY student, week)
          """
      ).map {
        Extension(
          student: $0["student"], week: $0["week"], dueMilliseconds: $0["dueMilliseconds"],
          seconds: $0["seconds"], reason: $0["reason"], who: $0["who"])
      }
    }
  }

  /// All adjustments, the oldest first.
  public func adjustments() throws -> [Adjustment] {
    try read { database in
      try Row.fetchAll(
        database,
        sql: """
          SELECT adjustment.*, change.reason, change.who, change.milliseconds
          FROM adjustment JOIN change ON change.id = adjustment.change ORDER BY adjustment.id
          """
      ).map {
        Adjustment(
          student: $0["student"], week: $0["week"], hundredths: $0["hundredths"], reason: $0["reason"],
          who: $0["who"], milliseconds: $0["milliseconds"])
      }
    }
  }

  // MARK: The log

  /// Writes down that grades have left the gradebook, and how.
  public func recordExport(week: String?, _ words: String) throws {
    try write { database in _ = try log(.exported, week: week, words, in: database) }
  }

  /// The changes, the newest first, of one student and week if they are named.
  public func changes(student: String? = nil, week: String? = nil, limit: Int = .max) throws -> [Change] {
    try read { database in
      try Row.fetchAll(
        database,
        sql: """
          SELECT * FROM change WHERE (? IS NULL OR student = ?) AND (? IS NULL OR week = ?) ORDER BY id DESC LIMIT ?
          """, arguments: [student, student, week, week, limit]
      ).map(Change.init)
    }
  }
}

extension Change {
  init(_ row: Row) {
    self.init(
      id: row["id"], milliseconds: row["milliseconds"], who: row["who"], action: row["action"],
      student: row["student"], week: row["week"], words: row["words"], reason: row["reason"])
  }
}
