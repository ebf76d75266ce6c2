import GRDB

extension Gradebook {
  /// The files that are held, oldest first.
  public func holds() throws -> [Hold] { try read { try holds(.open, in: $0).map(\.hold) } }

  /// Records what an intake found: `held` becomes the only holds of the files that it looked at.
  ///
  /// A hold that the instructor accepted is not created again.
  ///
  /// - Parameter isSettled: Whether the intake looked at the file of an open hold, or made it irrelevant.
  public func replaceHolds(with held: [Hold], where isSettled: (Hold) -> Bool) throws {
    try write(isDurable: false) { database in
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

  /// Names the owners of a file. Their grades stay held until the next intake reads it.
  ///
  /// - Parameter submissions: The ids of the recorded submissions that came from this file. They are withdrawn from
  ///   students who are not its owners.
  public func assign(
    _ assignment: FileAssignment, toFile file: String, at path: String, submissions: [Int64], in scope: Scope,
    reason: String
  ) throws {
    try write { database in
      let owners = assignment.students.isEmpty ? "nobody" : assignment.students.joined(separator: ", ")
      let change = try log(
        .assigned, student: assignment.students.first, in: scope,
        "\(file) belongs to \(owners)" + (assignment.folder.map { "; \($0) in it is graded" } ?? ""),
        reason: reason, in: database)
      try database.execute(
        sql: "INSERT INTO fileAssignment (change, week, file, students, folder) VALUES (?, ?, ?, ?, ?)",
        arguments: [change, scope.week, file, Self.json(assignment.students), assignment.folder])
      for id in submissions {
        let student = try String.fetchOne(
          database, sql: "SELECT student FROM submission WHERE id = ?", arguments: [id])
        try database.execute(
          sql: "INSERT INTO withdrawal (change, submission, isWithdrawn) VALUES (?, ?, ?)",
          arguments: [change, id, !assignment.students.contains(student ?? "")])
      }
      for (id, hold) in try holds(.open, in: database)
      where hold.scope.overlaps(scope) && (hold.file == file || hold.path == path) {
        try end(id, hold, isAccepted: false, reason: reason, in: database)
      }
      guard !assignment.students.isEmpty else { return }
      try insert(
        Hold(
          scope: scope, file: file, path: path, kind: .assigned,
          reason: "it was assigned by hand and is not graded yet",
          students: assignment.students), in: database)
    }
  }

  /// The ids and digests of the submissions that came from a file of this name, withdrawn ones included.
  public func submissions(from source: String, in scope: Scope) throws -> [(id: Int64, digest: String)] {
    try read { database in
      try Row.fetchAll(
        database, sql: "SELECT * FROM submission WHERE week = ? AND source = ?",
        arguments: [scope.week, source]
      ).filter { Scope($0).overlaps(scope) }.map { ($0["id"], $0["digest"]) }
    }
  }

  /// The decisions that apply in a week, by file.
  public func assignments(week: String) throws -> [String: FileAssignment] {
    try read { database in
      let ids = try IDHistory(in: database)
      let rows = try Row.fetchAll(
        database, sql: "SELECT * FROM fileAssignment WHERE week = ? ORDER BY id", arguments: [week])
      return Dictionary(
        try rows.map { row in
          (
            row["file"],
            FileAssignment(students: try students(of: row, ids), folder: row["folder"])
          )
        }
      ) { $1 }
    }
  }

  private func students(of row: Row, _ ids: IDHistory) throws -> [String] {
    try decoded([String].self, row["students"]).map { ids.current($0, asOf: row["change"]) }
  }

  private enum HoldState: String {
    case open = "id NOT IN (SELECT hold FROM holdEnd)"
    case accepted = "id IN (SELECT hold FROM holdEnd WHERE isAccepted)"
  }

  private func holds(_ state: HoldState, in database: Database) throws -> [(id: Int64, hold: Hold)] {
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

  private func insert(_ hold: Hold, in database: Database) throws {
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

  private func end(_ id: Int64, _ hold: Hold, isAccepted: Bool, reason: String, in database: Database) throws
  {
    let change = try log(
      .resolved, student: hold.students.first, in: hold.scope,
      "\(hold.file) is \(isAccepted ? "accepted as it is" : "no longer held")", reason: reason, in: database)
    try database.execute(
      sql: "INSERT INTO holdEnd (hold, change, isAccepted) VALUES (?, ?, ?)",
      arguments: [id, change, isAccepted])
  }
}
