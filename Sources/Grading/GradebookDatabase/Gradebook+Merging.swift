import Foundation
import GRDB
import Platform
import SharedRecords

extension Gradebook {
  /// An attempt with all that it rests on, for another gradebook; nil if there is none of that identity that has ended.
  public func attemptFile(_ identity: String) throws -> AttemptFile? {
    let found = try read { database -> (FinishedAttempt, [Submission])? in
      let sql = "SELECT id FROM attempt JOIN attemptEnd ON attempt = id WHERE identity = ?"
      guard let id = try Int64.fetchOne(database, sql: sql, arguments: [identity]) else { return nil }
      let attempt = try attempt(id, in: database)
      let submissions = try Row.fetchAll(
        database, sql: "SELECT * FROM correctedSubmission WHERE week = ? AND digest = ? ORDER BY id",
        arguments: [attempt.attempt.week, attempt.attempt.digest]
      ).map(Submission.init)
      return (attempt, submissions)
    }
    guard let (attempt, submissions) = found else { return nil }
    let files = try files(of: attempt.attempt.digest)
    let versions = try read {
      try String.fetchAll(
        $0, sql: "SELECT version FROM sourceVersion WHERE digest = ?", arguments: [attempt.attempt.digest])
    }
    let copied = try read {
      try String.fetchAll(
        $0, sql: "SELECT stage FROM copiedStage WHERE digest = ?", arguments: [attempt.attempt.digest])
    }
    let isStarter = try read(Self.starters).contains(attempt.attempt.digest)
    return AttemptFile(
      attempt: attempt,
      submissions: try submissions.map {
        var new = NewSubmission(
          student: $0.student, week: $0.week, digest: $0.digest, files: files,
          receivedMilliseconds: $0.receivedMilliseconds, dropped: $0.dropped, source: $0.source,
          timeSource: $0.timeSource == .unrecorded ? nil : $0.timeSource, assignment: $0.scope.assignment,
          stages: $0.scope.stages)
        new.sourceVersions = versions.isEmpty ? nil : versions
        new.answers = try answers(of: $0)
        new.isStarter = isStarter ? true : nil
        new.receipt = $0.receipt
        new.timeZone = $0.timeZone?.identifier
        new.copiedStages = copied.isEmpty ? nil : copied
        return new
      })
  }

  /// Takes in an attempt that was made elsewhere, with its submissions. Twice is the same as once.
  ///
  /// Throws `GradebookError` if it was graded with seeds that are not those of this class.
  ///
  /// - Returns: whether the attempt was new here.
  @discardableResult
  public func merge(_ file: AttemptFile) throws -> Bool {
    let new = file.attempt.attempt
    return try write { database in
      let keySQL = "SELECT EXISTS (SELECT 1 FROM seedKey WHERE id = ? AND week = ?)"
      let key = new.conditions.seedKey
      guard try Bool.fetchOne(database, sql: keySQL, arguments: [key, new.week]) == true else {
        throw GradebookError.refused(
          "\(file.name) was graded with the seeds of another class (key \(key.prefix(8))). "
            + "Grade with the key of this gradebook, then merge again.")
      }
      if let rejudging = new.rejudging {
        let sql = "SELECT EXISTS (SELECT 1 FROM rejudging WHERE id = ?)"
        guard try Bool.fetchOne(database, sql: sql, arguments: [rejudging]) == true else {
          throw GradebookError.refused(
            "\(file.name) belongs to a rejudging that is not in this gradebook.")
        }
      }
      var seen: Set<[String]> = []
      for var submission in file.submissions {
        submission.student = try Self.localID(for: submission.student, in: database)
        try Self.recordVersions(of: submission, in: database)
        let cameBefore = !seen.insert([submission.student] + (submission.stages ?? [])).inserted
        if try Self.holds(submission, in: database) { continue }
        if try !cameBefore && mergeTime(of: submission, in: database) { continue }
        // Between the same files of one student others came, which may be merged only later.
        _ = try cameBefore ? keep(submission, in: database) : receive(submission, in: database)
      }
      for var submission in file.submissions {
        submission.student = try Self.localID(for: submission.student, in: database)
        try Self.mergeAnswers(of: submission, in: database)
        try Self.mergeStarter(submission, in: database)
      }
      let known = "SELECT EXISTS (SELECT 1 FROM attempt WHERE identity = ?)"
      if try Bool.fetchOne(database, sql: known, arguments: [file.attempt.identity]) == true { return false }
      guard let attempt = try Self.withoutReleasedStages(file.attempt, in: database) else { return false }
      let id = try insert(
        attempt.attempt, identity: file.attempt.identity, who: file.attempt.who,
        startedMilliseconds: file.attempt.startedMilliseconds, by: .gone, in: database)
      for score in attempt.scores { try Self.insert(score, attempt: id, in: database) }
      try insert(
        file.attempt.end, attempt: id, finishedMilliseconds: file.attempt.finishedMilliseconds, in: database)
      try log(.merged, week: new.week, file.name, in: database)
      return true
    }
  }

  /// An attempt without the released stages in which its files have a result here; nil if no stage is left.
  private static func withoutReleasedStages(_ attempt: FinishedAttempt, in database: Database) throws
    -> FinishedAttempt?
  {
    let new = attempt.attempt
    let released = try String.fetchSet(database, sql: "SELECT DISTINCT stage FROM releasedStage")
    guard new.rejudging == nil, !released.isEmpty else { return attempt }
    let counting = try CountingAttempt.all(
      where: "week = ? AND digest = ?", [new.week, new.digest], in: database)
    let kept = released.filter { stage in counting.contains { $0.has(stage: stage) } }
    guard new.stages.contains(where: { kept.contains($0.id) }) else { return attempt }
    var rest = attempt
    rest.attempt.stages.removeAll { kept.contains($0.id) }
    rest.attempt.conditions.onlyStages = rest.attempt.stages.map(\.id)
    rest.scores.removeAll { kept.contains($0.stage) }
    return rest.attempt.stages.isEmpty ? nil : rest
  }

  /// Returns whether this gradebook has the same file already. Its own time stays, unless only the other is certain:
  /// a download time differs between machines, and a result file can be older than a correction.
  private func mergeTime(of new: NewSubmission, in database: Database) throws -> Bool {
    let row = try Row.fetchOne(
      database,
      sql: """
        SELECT * FROM correctedSubmission WHERE student = ? AND week = ? AND stages = ? AND digest = ? AND source = ?
        ORDER BY id DESC LIMIT 1
        """, arguments: new.key + [new.digest, new.source])
    guard let known = row.map(Submission.init), let source = new.timeSource else { return false }
    if known.timeSource.isUncertain && !source.isUncertain {
      try correctTime(
        of: known, toMilliseconds: new.receivedMilliseconds, source: source,
        timeZone: new.timeZone.flatMap(TimeZone.init(identifier:)),
        words: "\(new.source): time from \(source.description)", reason: "merged")
    }
    return true
  }
}

extension ProcessIdentity {
  /// A process of another machine, of which nothing is known here.
  fileprivate static let gone = ProcessIdentity(number: 0, startTicks: -1)
}
