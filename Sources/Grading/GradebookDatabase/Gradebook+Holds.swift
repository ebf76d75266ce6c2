import GRDB
import SharedRecords

extension Gradebook {
  /// The files that are held, oldest first.
  public func holds() throws -> [Hold] { try read { try holds(.open, in: $0).map(\.hold) } }

  /// Records what an intake found: `held` becomes the only holds of the files that it looked at.
  ///
  /// A hold that the instructor accepted is not created again.
  ///
  /// - Parameter isSettled: Whether the intake looked at the file of an open hold, or made it irrelevant.
  public func replaceHolds(with held: [Hold], where isSettled: (Hold) -> Bool) throws {
    try write { database in
      let open = try holds(.open, in: database)
      let current = Set(held)
      for (id, hold) in open where !current.contains(hold) && isSettled(hold) {
        try end(id, hold, isAccepted: false, reason: "", in: database)
      }
      var known = Set(open.map(\.hold))
      let accepted = Dictionary(grouping: try holds(.accepted, in: database).map(\.hold), by: \.file)
      func isAccepted(_ hold: Hold) -> Bool {
        accepted[hold.file, default: []].contains {
          $0.reason == hold.reason && $0.scope.overlaps(hold.scope)
        }
      }
      for hold in held where !isAccepted(hold) && known.insert(hold).inserted {
        try insert(hold, in: database)
      }
    }
  }

  /// Ends the holds on the content of a student's files, so that the grade stands as it is recorded.
  ///
  /// - Returns: How many holds there were.
  public func acceptHolds(student: String, in scope: Scope, reason: String) throws -> Int {
    try write { database in
      let own = try holds(.open, in: database).filter {
        $0.hold.scope.overlaps(scope) && $0.hold.kind == .content && $0.hold.students.contains(student)
      }
      for (id, hold) in own { try end(id, hold, isAccepted: true, reason: reason, in: database) }
      return own.count
    }
  }

  /// Holds a student's accepted files again.
  ///
  /// - Returns: How many holds there were.
  public func restoreAcceptedHolds(student: String, in scope: Scope) throws -> Int {
    try write { database in
      let own = Set(try holds(.accepted, in: database).map(\.hold))
        .subtracting(try holds(.open, in: database).map(\.hold))
        .filter { $0.scope.overlaps(scope) && $0.students.contains(student) }
      for hold in own { try insert(hold, in: database) }
      return own.count
    }
  }

  func students(of row: Row, _ ids: IDHistory) throws -> [String] {
    try decoded([String].self, row["students"]).map { ids.current($0, asOf: row["change"]) }
  }

  enum HoldState: String {
    case open = "id NOT IN (SELECT hold FROM holdEnd)"
    case accepted = "id IN (SELECT hold FROM holdEnd WHERE isAccepted)"
  }

  func holds(_ state: HoldState, in database: Database) throws -> [(id: Int64, hold: Hold)] {
    let ids = try IDHistory(in: database)
    return try Row.fetchAll(database, sql: "SELECT * FROM hold WHERE \(state.rawValue) ORDER BY id").map {
      row in
      // Before gradebook 6, only the reason said so.
      let hasCopies = row["hasSeveralCopies"] as Bool? ?? (row["reason"] as String).contains("holds the week")
      let hold = Hold(
        scope: Scope(row), file: row["file"], path: row["path"],
        kind: Hold.Kind(rawValue: row["kind"]) ?? .content,
        reason: row["reason"], students: try students(of: row, ids), hasSeveralCopies: hasCopies)
      return (row["id"], hold)
    }
  }

  func insert(_ hold: Hold, in database: Database) throws {
    let change = try log(
      .held, student: hold.students.first, in: hold.scope, "\(hold.file): \(hold.reason)", in: database)
    try database.execute(
      sql: """
        INSERT INTO hold (change, file, path, kind, reason, students, hasSeveralCopies, week, assignment, stages)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
        """,
      arguments: [
        change, hold.file, hold.path, hold.kind.rawValue, hold.reason, Self.json(hold.students),
        hold.hasSeveralCopies,
      ] + hold.scope.columns)
  }

  func end(_ id: Int64, _ hold: Hold, isAccepted: Bool, reason: String, in database: Database) throws {
    let change = try log(
      .resolved, student: hold.students.first, in: hold.scope,
      "\(hold.file) is \(isAccepted ? "accepted as it is" : "no longer held")", reason: reason, in: database)
    try database.execute(
      sql: "INSERT INTO holdEnd (hold, change, isAccepted) VALUES (?, ?, ?)",
      arguments: [id, change, isAccepted])
  }
}
