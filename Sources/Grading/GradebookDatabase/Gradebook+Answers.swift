import GRDB

/// What a student wrote in `SUBMISSION.md` about their work.
public struct FormAnswers: Sendable, Hashable, Codable {
  /// The assistants, sites and books that they used.
  public var tools: String
  /// The answer about hours, as it was written.
  public var time: String
  /// The number in that answer.
  public var hours: Double?
  /// What was hard.
  public var difficulties: String

  /// Creates the answers. One that is missing is empty.
  public init(tools: String, time: String, hours: Double?, difficulties: String) {
    (self.tools, self.time, self.hours, self.difficulties) = (tools, time, hours, difficulties)
  }
}

extension Gradebook {
  /// Records the answers of a submission. The same code may come again with other answers, and the newest apply.
  ///
  /// Answers that it had before are ignored, because they come from an older file that is graded again.
  public func record(_ answers: FormAnswers, of submission: Submission) throws {
    guard try !read({ try Self.allAnswers(of: submission.id, in: $0) }).contains(answers) else { return }
    try write { try Self.insert(answers, of: submission.id, in: $0) }
  }

  /// The answers of a submission; nil if it had no form.
  public func answers(of submission: Submission) throws -> FormAnswers? {
    try read { try Self.allAnswers(of: submission.id, in: $0).last }
  }

  /// Adds the answers from another gradebook, unless the submission has its own.
  static func mergeAnswers(of new: NewSubmission, in database: Database) throws {
    let sql =
      "SELECT MAX(id) FROM correctedSubmission WHERE student = ? AND week = ? AND stages = ? AND digest = ?"
    guard let merged = new.answers,
      let id = try Int64.fetchOne(database, sql: sql, arguments: new.key + [new.digest]),
      try allAnswers(of: id, in: database).isEmpty
    else { return }
    try insert(merged, of: id, in: database)
  }

  /// The oldest first.
  private static func allAnswers(of submission: Int64, in database: Database) throws -> [FormAnswers] {
    try Row.fetchAll(
      database, sql: "SELECT * FROM formAnswers WHERE submission = ? ORDER BY id", arguments: [submission]
    ).map {
      FormAnswers(tools: $0["tools"], time: $0["time"], hours: $0["hours"], difficulties: $0["difficulties"])
    }
  }

  private static func insert(_ answers: FormAnswers, of submission: Int64, in database: Database) throws {
    try database.execute(
      sql: "INSERT INTO formAnswers (submission, tools, time, hours, difficulties) VALUES (?, ?, ?, ?, ?)",
      arguments: [submission, answers.tools, answers.time, answers.hours, answers.difficulties])
  }
}
