import Foundation
import GRDB
import Platform
import SQLiteSupport
import SharedRecords

extension Gradebook {
  /// Begins to grade a submission, if that is still to be done: it is not if the points that hold were given under the same
  /// conditions.
  ///
  /// What an attempt under the same conditions had finished before its process was gone is taken over. Whether there is
  /// such an attempt, a finished one or a running one is decided in one step, so that two graders never do the same.
  ///
  /// - Parameter isRegrade: whether to grade again what was graded before.
  public func begin(_ new: NewAttempt, isRegrade: Bool = false) throws -> AttemptStart {
    try begin(new, isRegrade: isRegrade, by: .current)
  }

  package func begin(_ new: NewAttempt, isRegrade: Bool, by process: ProcessIdentity) throws -> AttemptStart {
    try write { database in
      if !isRegrade, let before = try standing(like: new, in: database) { return .finishedBefore(before) }
      let open = try Self.open(like: new, in: database)
      if let running = open.first(where: { $0.process.isAlive }) {
        return .running(processID: running.process.number)
      }
      let identity = UUID().uuidString
      let id = try insert(
        new, identity: identity, who: who, startedMilliseconds: Self.nowMilliseconds, by: process,
        in: database)
      if let interrupted = open.first?.id {
        try database.execute(
          sql: """
            INSERT INTO score SELECT ?, scenario, outcome, points, seedsRun, seedsFailed, failingSeed, message,
              virtualMilliseconds, wallMilliseconds, messageTemplate, requirementID
            FROM score WHERE attempt = ? AND outcome <> 'labError'
            """, arguments: [id, interrupted])
      }
      return .begun(
        OpenAttempt(id: id, identity: identity, takenOver: try Self.scores(of: id, in: database)))
    }
  }

  /// Records how a scenario ended, as soon as it has.
  public func record(_ result: ScenarioRecord, attempt: OpenAttempt) throws {
    try write { database in
      guard try !Self.hasEnded(attempt.id, in: database) else {
        throw GradebookError.refused("attempt \(attempt.identity) has ended; nothing can be added to it.")
      }
      try Self.insert(result, attempt: attempt.id, in: database)
    }
  }

  /// Records how an attempt ended. From now on it counts. One that has ended stays as it ended.
  public func finish(_ attempt: OpenAttempt, _ end: AttemptEnd) throws {
    try write { database in
      guard try !Self.hasEnded(attempt.id, in: database) else { return }
      try insert(end, attempt: attempt.id, finishedMilliseconds: Self.nowMilliseconds, in: database)
    }
  }

  /// What has come of the same files under the same conditions, whatever was tried since under others; nil if no such attempt
  /// has ended.
  public func result(like new: NewAttempt) throws -> FinishedAttempt? {
    try read { database in try finished(like: new, in: database) }
  }

  /// Whether `begin` would find nothing left to do.
  public func isGraded(like new: NewAttempt) throws -> Bool {
    try read { try standing(like: new, in: $0) != nil }
  }

  /// Every finished attempt at some files, the oldest first.
  public func attempts(at digest: String, week: String) throws -> [FinishedAttempt] {
    try read { database in
      try Int64.fetchAll(
        database,
        sql: """
          SELECT attempt.id FROM attempt JOIN attemptEnd ON attemptEnd.attempt = attempt.id
          WHERE week = ? AND digest = ? ORDER BY finishedMilliseconds, attempt.id
          """, arguments: [week, digest]
      ).map { try attempt($0, in: database) }
    }
  }

  // MARK: Finding

  /// The newest attempt at these files under these conditions; one that an error in lab ended if there is no other. One that
  /// belongs to another rejudging, which may still be dropped, is none.
  private func finished(like new: NewAttempt, in database: Database) throws -> FinishedAttempt? {
    let conditions = new.conditions
    let id = try Int64.fetchOne(
      database,
      sql: """
        SELECT attempt.id FROM attempt JOIN attemptEnd ON attemptEnd.attempt = attempt.id
          LEFT JOIN rejudgingEnd ON rejudgingEnd.rejudging = attempt.rejudging
        WHERE week = ? AND digest = ? AND seedKey = ? AND seedsPerScenario = ? AND suiteVersion = ? AND isSandboxed = ?
          AND onlyStages = ? AND (attempt.rejudging IS ? OR (? IS NULL AND rejudgingEnd.isApplied))
        ORDER BY outcome = 'labError', finishedMilliseconds DESC, attempt.id DESC LIMIT 1
        """,
      arguments: [
        new.week, new.digest, conditions.seedKey, conditions.seedsPerScenario, conditions.suiteVersion,
        conditions.isSandboxed, Scope.column(for: conditions.onlyStages), new.rejudging, new.rejudging,
      ])
    return try id.map { try attempt($0, in: database) }
  }

  /// The finished attempt that makes a new one unnecessary.
  private func standing(like new: NewAttempt, in database: Database) throws -> FinishedAttempt? {
    guard let before = try finished(like: new, in: database) else { return nil }
    return try (new.rejudging == nil ? givesPoints(before, in: database) : before.end.outcome != "labError")
      ? before : nil
  }

  /// Whether an attempt gives its files their points. It does not if they were graded under other conditions since.
  private func givesPoints(_ attempt: FinishedAttempt, in database: Database) throws -> Bool {
    let new = attempt.attempt
    let own = Scope(week: new.week, stages: new.conditions.onlyStages)
    let counting = try CountingAttempt.all(
      where: "week = ? AND digest = ?", [new.week, new.digest], in: database)
    for other in counting where other.scope.overlaps(own) {
      var newer = try self.attempt(other.id, in: database)
      if newer.identity == attempt.identity { return true }
      newer.attempt.conditions.onlyStages = new.conditions.onlyStages
      guard newer.attempt.conditions == new.conditions else { return false }
    }
    return false
  }

  /// The attempts like this one that have not ended, the newest first.
  private static func open(
    like new: NewAttempt, in database: Database
  ) throws -> [(id: Int64, process: ProcessIdentity)] {
    try Row.fetchAll(
      database,
      sql: """
        WITH alike AS (
          SELECT id, processID, processStart, id IN (SELECT attempt FROM attemptEnd) AS hasEnded FROM attempt
          WHERE week = ? AND digest = ? AND seedKey = ? AND seedsPerScenario = ? AND suiteVersion = ?
            AND isSandboxed = ? AND onlyStages = ? AND rejudging IS ?
        )
        SELECT id, processID, processStart FROM alike
        WHERE NOT hasEnded AND id > COALESCE((SELECT MAX(id) FROM alike WHERE hasEnded), 0) ORDER BY id DESC
        """,
      arguments: [
        new.week, new.digest, new.conditions.seedKey, new.conditions.seedsPerScenario,
        new.conditions.suiteVersion, new.conditions.isSandboxed, Scope.column(for: new.conditions.onlyStages),
        new.rejudging,
      ]
    ).map { ($0[0], ProcessIdentity(number: $0[1], startTicks: $0[2])) }
  }

  private static func hasEnded(_ attempt: Int64, in database: Database) throws -> Bool {
    let sql = "SELECT EXISTS (SELECT 1 FROM attemptEnd WHERE attempt = ?)"
    return try Bool.fetchOne(database, sql: sql, arguments: [attempt]) == true
  }

  // MARK: Rows

  func insert(
    _ new: NewAttempt, identity: String, who: String, startedMilliseconds: Int, by process: ProcessIdentity,
    in database: Database
  ) throws -> Int64 {
    let stages = String(decoding: try JSONEncoder.sorted.encode(new.stages), as: UTF8.self)
    try database.execute(
      sql: """
        INSERT INTO attempt (identity, week, digest, rejudging, seedKey, seedsPerScenario, suiteVersion, isSandboxed,
          sandbox, labVersion, labKitVersion, settings, stages, who, reason, processID, processStart,
          startedMilliseconds, onlyStages)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
        """,
      arguments: [
        identity, new.week, new.digest, new.rejudging, new.conditions.seedKey,
        new.conditions.seedsPerScenario,
        new.conditions.suiteVersion, new.conditions.isSandboxed, new.sandbox, new.labVersion,
        new.labKitVersion, try document(new.settings, kind: .settings, in: database),
        try document(stages, kind: .stages, in: database), who, new.reason, process.number,
        process.startTicks,
        startedMilliseconds, Scope.column(for: new.conditions.onlyStages),
      ])
    return database.lastInsertedRowID
  }

  static func insert(_ result: ScenarioRecord, attempt: Int64, in database: Database) throws {
    let key: StatementArguments = [result.stage, result.scenario, result.title, result.maxPoints]
    let find = "SELECT id FROM scenario WHERE stage = ? AND name = ? AND title = ? AND maxPoints = ?"
    var scenario = try Int64.fetchOne(database, sql: find, arguments: key)
    if scenario == nil {
      try database.execute(
        sql: "INSERT INTO scenario (stage, name, title, maxPoints) VALUES (?, ?, ?, ?)", arguments: key)
      scenario = database.lastInsertedRowID
    }
    try database.execute(
      sql: """
        INSERT INTO score (attempt, scenario, outcome, points, seedsRun, seedsFailed, failingSeed, message,
          messageTemplate, requirementID, virtualMilliseconds, wallMilliseconds)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
        """,
      arguments: [
        attempt, scenario, result.outcome, result.points, result.seedsRun, result.seedsFailed,
        result.failingSeed.map { String($0, radix: 16) }, result.englishMessage, result.messageTemplate,
        result.requirementID, result.virtualMilliseconds,
        result.wallMilliseconds,
      ])
  }

  func insert(_ end: AttemptEnd, attempt: Int64, finishedMilliseconds: Int, in database: Database) throws {
    try database.execute(
      sql: """
        INSERT INTO attemptEnd (attempt, outcome, message, messageTemplate, remarks, buildMilliseconds,
          wallMilliseconds, finishedMilliseconds, toolchainFailure, contractMismatch)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
        """,
      arguments: [
        attempt, end.outcome, end.englishMessage, end.messageTemplate,
        String(decoding: try JSONEncoder.sorted.encode(end.remarks), as: UTF8.self), end.buildMilliseconds,
        end.wallMilliseconds, finishedMilliseconds, try end.toolchainFailure.map { try Self.json($0) },
        try end.contractMismatch.map { try Self.json($0) },
      ])
    let graded = try self.attempt(attempt, in: database)
    try log(
      .graded, week: graded.attempt.week,
      "\(graded.attempt.digest.prefix(12)): \(end.outcome), \(graded.points.counted("point"))",
      reason: graded.attempt.reason,
      in: database)
  }

  func attempt(_ id: Int64, in database: Database) throws -> FinishedAttempt {
    let row = try Row.fetchOne(
      database,
      sql: """
        SELECT attempt.*, attemptEnd.*, settings.text AS settingsText, stages.text AS stagesText
        FROM attempt JOIN attemptEnd ON attemptEnd.attempt = attempt.id
          JOIN document AS settings ON settings.id = attempt.settings
          JOIN document AS stages ON stages.id = attempt.stages
        WHERE attempt.id = ?
        """, arguments: [id])
    guard let row else { throw GradebookError.damaged(file: file) }
    let conditions = GradingConditions(
      seedKey: row["seedKey"], seedsPerScenario: row["seedsPerScenario"], suiteVersion: row["suiteVersion"],
      isSandboxed: row["isSandboxed"], onlyStages: Scope.stages(in: row["onlyStages"]))
    let attempt = NewAttempt(
      week: row["week"], digest: row["digest"], conditions: conditions, sandbox: row["sandbox"],
      labVersion: row["labVersion"], labKitVersion: row["labKitVersion"],
      stages: try decoded([StageOutline].self, row["stagesText"]), settings: row["settingsText"],
      reason: row["reason"], rejudging: row["rejudging"])
    var end = AttemptEnd(
      outcome: row["outcome"], message: row.storedMessage,
      remarks: try decoded([String].self, row["remarks"]),
      buildMilliseconds: row["buildMilliseconds"], wallMilliseconds: row["wallMilliseconds"])
    end.toolchainFailure = row.toolchainFailure
    end.contractMismatch = row.contractMismatch
    return FinishedAttempt(
      identity: row["identity"], attempt: attempt, who: row["who"],
      startedMilliseconds: row["startedMilliseconds"], finishedMilliseconds: row["finishedMilliseconds"],
      end: end, scores: try Self.scores(of: id, in: database))
  }

  static func scores(of attempt: Int64, in database: Database) throws -> [ScenarioRecord] {
    try Row.fetchAll(
      database,
      sql: """
        SELECT score.*, stage, name, title, maxPoints FROM score JOIN scenario ON scenario.id = score.scenario
        WHERE attempt = ? ORDER BY scenario.id
        """, arguments: [attempt]
    ).map { row in
      var score = ScenarioRecord(
        stage: row["stage"], scenario: row["name"], title: row["title"], outcome: row["outcome"],
        points: row["points"], maxPoints: row["maxPoints"], seedsRun: row["seedsRun"],
        seedsFailed: row["seedsFailed"],
        failingSeed: (row["failingSeed"] as String?).flatMap { UInt64($0, radix: 16) },
        message: nil, requirementID: row["requirementID"],
        virtualMilliseconds: row["virtualMilliseconds"], wallMilliseconds: row["wallMilliseconds"])
      score.englishMessage = row["message"]
      score.messageTemplate = row["messageTemplate"]
      return score
    }
  }

  func decoded<Value: Decodable>(_ type: Value.Type, _ text: String) throws -> Value {
    guard let value = try? JSONDecoder().decode(type, from: Data(text.utf8)) else {
      throw GradebookError.damaged(file: file)
    }
    return value
  }
}

extension JSONEncoder {
  /// Equal values give equal texts.
  static var sorted: JSONEncoder {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    return encoder
  }
}
