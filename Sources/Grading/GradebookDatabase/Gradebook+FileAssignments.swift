import GRDB
import SharedRecords

/// The instructor's decisions about whose a file is.
extension Gradebook {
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
        sql:
          "INSERT INTO fileAssignment (change, week, stages, file, students, folder) VALUES (?, ?, ?, ?, ?, ?)",
        arguments: [
          change, scope.week, Scope.column(for: scope.stages), file, Self.json(assignment.students),
          assignment.folder,
        ])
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

  /// Stops ignoring a file, and restores the submissions that were withdrawn when it was ignored.
  public func stopIgnoring(_ file: String, in scope: Scope, reason: String) throws {
    try write { database in
      let change = try log(
        .assigned, student: nil, in: scope, "\(file) is no longer ignored", reason: reason, in: database)
      let ignored = try Row.fetchAll(
        database, sql: "SELECT * FROM fileAssignment WHERE week = ? AND file = ? ORDER BY id DESC",
        arguments: [scope.week, file]
      )
      .filter { Scope($0).overlaps(scope) }.prefix { $0["students"] == "[]" }
      for row in ignored {
        try database.execute(
          sql: """
            INSERT INTO withdrawal (change, submission, isWithdrawn)
            SELECT ?, submission, 0 FROM withdrawal AS own WHERE change = ? AND (SELECT isWithdrawn FROM withdrawal
              WHERE submission = own.submission AND id < own.id ORDER BY id DESC LIMIT 1) IS NOT 1
            """, arguments: [change, row["change"] as Int64])
      }
      try database.execute(
        sql: "INSERT INTO fileAssignment (change, week, stages, file, students) VALUES (?, ?, ?, ?, 'null')",
        arguments: [change, scope.week, Scope.column(for: scope.stages), file])
    }
  }

  /// The decisions that apply to some stages of a week, by file.
  ///
  /// A file's owners hold for the whole week. A file is ignored only in the assignment that was named.
  public func assignments(in scope: Scope) throws -> [String: FileAssignment] {
    try read { database in
      let ids = try IDHistory(in: database)
      let rows = try Row.fetchAll(
        database, sql: "SELECT * FROM fileAssignment WHERE week = ? ORDER BY id", arguments: [scope.week])
      var owners: [String: FileAssignment] = [:]
      var ignored: [String: FileAssignment] = [:]
      var decidedHere: Set<String> = []
      for row in rows {
        let (file, isHere): (String, Bool) = (row["file"], Scope(row).overlaps(scope))
        let students = row["students"] == "null" ? nil : try students(of: row, ids)
        if isHere { ignored[file] = students == [] ? FileAssignment(students: []) : nil }
        guard let students, !students.isEmpty, isHere || !decidedHere.contains(file) else { continue }
        if isHere { decidedHere.insert(file) }
        owners[file] = FileAssignment(students: students, folder: row["folder"])
        owners[file]?.isForOtherWork = !isHere
      }
      return owners.merging(ignored) { $1 }
    }
  }
}
