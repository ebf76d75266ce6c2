import Foundation
import GRDB
import WorkshopAPI

extension WorkshopStore {
  /// Raises a hand. One that is already raised keeps its place in the queue, and its question unless there is a new one.
  package func raiseHand(
    of participant: Participant, question: String, sharing work: SharedWork? = nil, at time: Date
  ) throws {
    try write { database in
      try database.execute(
        sql: """
          UPDATE participant SET question = IIF(:question = '' AND askedMilliseconds IS NOT NULL, question, :question),
            askedMilliseconds = COALESCE(askedMilliseconds, :time), isAnswered = 0,
            askedInStage = (SELECT stage FROM (SELECT json_extract(report, '$.stage') AS stage)
              WHERE stage NOT IN (SELECT value FROM json_each(report, '$.doneStages')))
          WHERE id = :id
          """, arguments: ["question": question, "time": Self.milliseconds(time), "id": participant.id])
      guard let work else { return }
      try database.execute(
        sql: "REPLACE INTO sharedWork VALUES (?, ?, ?)",
        arguments: [participant.id, Self.milliseconds(time), Self.json(work)])
    }
  }

  /// Lowers a student's hand, if it is raised.
  package func lowerHand(of student: String) throws {
    try write {
      try $0.execute(
        sql: "UPDATE participant SET askedMilliseconds = NULL WHERE student = ?", arguments: [student])
    }
  }

  /// Gives a raised hand to an assistant. Returns false if it is down, or if it already has one.
  package func takeQuestion(of student: String, by assistant: String) throws -> Bool {
    try write { database in
      try database.execute(
        sql:
          "UPDATE participant SET assistant = ? WHERE student = ? AND assistant IS NULL AND askedMilliseconds IS NOT NULL",
        arguments: [assistant, student])
      return database.changesCount > 0
    }
  }

  /// Lets another assistant take a question.
  package func releaseQuestion(of student: String) throws {
    try write {
      try $0.execute(sql: "UPDATE participant SET assistant = NULL WHERE student = ?", arguments: [student])
    }
  }

  /// What a student has shared since they raised their hand, if anything.
  package func sharedWork(of student: String) throws -> SharedWork? {
    let json = try read {
      try String.fetchOne(
        $0, sql: "SELECT content FROM sharedWork JOIN participant ON participant = id WHERE student = ?",
        arguments: [student])
    }
    return try json.map { try JSONDecoder().decode(SharedWork.self, from: Data($0.utf8)) }
  }

  /// Stores a reply, which also takes the question if nobody has. The hand may have gone down while it was typed.
  package func addReply(_ text: String, to student: String, by assistant: String, at time: Date) throws {
    try write { database in
      try database.execute(
        sql: """
          INSERT INTO reply
          SELECT id, MAX(:time, (SELECT COALESCE(MAX(sentMilliseconds), 0) + 1 FROM reply WHERE participant = id)), :assistant, :text
          FROM participant WHERE student = :student;
          UPDATE participant SET isAnswered = 1, assistant = COALESCE(assistant, :assistant)
          WHERE student = :student AND askedMilliseconds IS NOT NULL
          """,
        arguments: [
          "text": text, "student": student, "assistant": assistant, "time": Self.milliseconds(time),
        ])
    }
  }

  /// A student's latest replies, the oldest first.
  package func replies(to student: String, limit: Int = 20) throws -> [Reply] {
    let rows = try read {
      try Row.fetchAll(
        $0,
        sql:
          "SELECT reply.* FROM reply JOIN participant ON participant = id WHERE student = ? ORDER BY sentMilliseconds DESC LIMIT ?",
        arguments: [student, limit])
    }
    return rows.reversed().map {
      Reply(assistant: $0["assistant"], text: $0["text"], sentMilliseconds: $0["sentMilliseconds"])
    }
  }
}
