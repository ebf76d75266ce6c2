import Foundation
import GRDB
import WorkshopAPI

/// What a participant who has joined has told the server.
package struct Activity: Sendable {
  /// When they last joined.
  package let joined: Date
  /// Their latest report, and when it arrived.
  package var report: (content: ProgressReport, time: Date)?
  /// Their question while their hand is raised, and when they raised it.
  package var hand: (question: String, time: Date)?
  /// The assistant who has taken that question.
  package var assistant: String?
  /// Whether they got a reply since they last asked.
  package var isAnswered: Bool = false
  /// When they shared their work for that question, in milliseconds since 1970.
  package var sharedMilliseconds: Int?
  /// How many receipts they have.
  package var submissions: Int = 0

  /// Creates the activity of a participant who has only joined.
  package init(joined: Date) { self.joined = joined }
}

extension WorkshopStore {
  /// Replaces a participant's report. Their hand goes down once the stage that they asked about is done.
  ///
  /// A report from a folder without runs, or whose last run is over a minute older, replaces nothing.
  package func record(_ report: ProgressReport, of participant: Participant, at time: Date) throws {
    try write { database in
      try database.execute(
        sql: """
          UPDATE participant SET report = :report, reportedMilliseconds = :time,
            askedMilliseconds = IIF(askedInStage IN (SELECT value FROM json_each(:report, '$.doneStages')), NULL, askedMilliseconds)
          WHERE id = :id AND (json_extract(report, '$.idleSeconds') IS NULL
            OR :time / 1000 - json_extract(:report, '$.idleSeconds') + 60
              >= reportedMilliseconds / 1000 - MAX(0, json_extract(report, '$.idleSeconds')))
          """,
        arguments: ["report": try Self.json(report), "time": Self.milliseconds(time), "id": participant.id])
    }
  }

  /// The activity of everyone who has joined, or of one student, by the student's id.
  package func activities(of student: String? = nil) throws -> [String: Activity] {
    let rows = try read { database in
      try Row.fetchAll(
        database,
        sql: """
          SELECT *, (SELECT COUNT(*) FROM upload WHERE participant = id) AS submissions,
            (SELECT sharedMilliseconds FROM sharedWork WHERE participant = id) AS sharedMilliseconds FROM participant
          WHERE joinedMilliseconds IS NOT NULL AND student = COALESCE(?, student)
          """, arguments: [student])
    }
    let decoder = JSONDecoder()
    return try rows.reduce(into: [:]) { activities, row in
      var activity = Activity(joined: Self.date(row["joinedMilliseconds"]))
      if let report: String = row["report"] {
        activity.report = (
          try decoder.decode(ProgressReport.self, from: Data(report.utf8)),
          Self.date(row["reportedMilliseconds"])
        )
      }
      activity.hand = (row["askedMilliseconds"] as Int?).map { (row["question"], Self.date($0)) }
      activity.assistant = row["assistant"]
      activity.isAnswered = activity.hand != nil && row["isAnswered"]
      activity.sharedMilliseconds = row["sharedMilliseconds"]
      activity.submissions = row["submissions"]
      activities[row["student"]] = activity
    }
  }
}
