import GRDB
import SharedRecords

/// A file that was taken in, with the team that it had then.
public struct SubmittedFile: Sendable, Equatable {
  /// What it was submitted for, within one week.
  public var scope: Scope
  /// Its name, as in `Submission.source`.
  public var source: String
  /// The digest of its graded sources.
  public var digest: String
  /// The ids of its owners, sorted.
  public var students: [String]
  /// The newest change in the log when its owners were recorded.
  public internal(set) var lastChange: Int64 = .max

  /// Creates a file that is not recorded yet.
  public init(scope: Scope, source: String, digest: String, students: [String]) {
    self.scope = scope
    self.source = source
    self.digest = digest
    self.students = students.sorted()
  }
}

extension Gradebook {
  /// The files of a week, or those with one name, the oldest record first. A newer record of the same file replaces an older one.
  public func submittedFiles(week: String, source: String? = nil) throws -> [SubmittedFile] {
    try read { database in
      let ids = try IDHistory(in: database)
      return try Row.fetchAll(
        database,
        sql: """
          SELECT * FROM submittedFile WHERE id IN
            (SELECT MAX(id) FROM submittedFile WHERE week = ? AND source = COALESCE(?, source)
              GROUP BY stages, source, digest) ORDER BY id
          """, arguments: [week, source]
      ).map { row in
        var file = SubmittedFile(
          scope: Scope(row), source: row["source"], digest: row["digest"],
          students: try decoded([String].self, row["students"]).map {
            ids.current($0, asOf: row["lastChange"])
          })
        file.lastChange = row["lastChange"]
        return file
      }
    }
  }

  /// Records whose a file is, and withdraws submissions from the students who are no longer its owners.
  public func record(_ file: SubmittedFile, withdrawing submissions: [Submission] = []) throws {
    try write { database in
      for submission in submissions {
        let change = try log(
          .withdrawn, student: submission.student, in: submission.scope,
          "\(file.source) belongs to \(file.students.joined(separator: ", "))", in: database)
        try database.execute(
          sql: "INSERT INTO withdrawal (change, submission, isWithdrawn) VALUES (?, ?, 1)",
          arguments: [change, submission.id])
      }
      try database.execute(
        sql: """
          INSERT INTO submittedFile (lastChange, source, digest, students, week, assignment, stages)
          VALUES (?, ?, ?, ?, ?, ?, ?)
          """,
        arguments: [Self.lastChange(in: database), file.source, file.digest, Self.json(file.students)]
          + file.scope.columns)
    }
  }
}
