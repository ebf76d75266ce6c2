import Foundation
import GRDB
import Localization
import SQLiteSupport
import SharedRecords

/// All that the points of a class are computed from, read in one step.
public struct ClassRecords: Sendable {
  /// Files of one week; whoever handed them in has their points.
  public struct Work: Sendable, Hashable {
    public var week: String
    public var digest: String

    public init(week: String, digest: String) {
      self.week = week
      self.digest = digest
    }
  }

  /// Why a result is outdated.
  public enum OutdatedCause: String, Sendable {
    /// Another build of `lab` gave it.
    case lab
    /// The class's own exercise or private scenarios have changed.
    case checks
  }

  /// What the attempt that counts came to.
  public struct Result: Sendable, Equatable {
    public var identity: String
    public var outcome: String
    public var message: Text?
    public var stages: [StageOutline]
    public var pointsByStage: [String: Int]
    public var remarks: [String]
    public var isSandboxed: Bool
    /// The ids of the stages that the attempt was limited to.
    public var onlyStages: [String]?
    /// Set if the outcome may depend on the version of the compiler or interpreter.
    public var toolchainFailure: ToolchainFailure?
    /// Set if the code was written for another contract than the course's.
    public var contractMismatch: ContractMismatch?
    /// Names the checks that gave it.
    public var suiteVersion: String = ""
    /// The stages whose checks have changed since. The gradebook does not know that, so `CurrentChecks` fills it in.
    public var outdatedStages: [String: OutdatedCause] = [:]

    package init(
      identity: String, outcome: String, message: Text?, stages: [StageOutline],
      pointsByStage: [String: Int], remarks: [String], isSandboxed: Bool, onlyStages: [String]? = nil
    ) {
      self.onlyStages = onlyStages
      self.identity = identity
      self.outcome = outcome
      self.message = message
      self.stages = stages
      self.pointsByStage = pointsByStage
      self.remarks = remarks
      self.isSandboxed = isSandboxed
    }
  }

  public var students: [Student] = []
  /// In the order in which they were received.
  public var submissions: [Submission] = []
  /// The newest first. A stage counts from the first that has it.
  public var results: [Work: [Result]] = [:]
  /// For files whose contract now differs from the course's, the results from when it did not. The newest is first.
  public var resultsWithOwnContract: [Work: [Result]] = [:]
  /// What was tried and ended with an error in lab. It matters only for a stage without a result.
  public var labErrors: Set<Work> = []
  public var extensions: [Extension] = []
  public var adjustments: [Adjustment] = []
  public var overrides: [Override] = []
  /// The files that wait for a decision.
  public var holds: [Hold] = []
  /// The stages for which a submission's code was provided, by its digest.
  public var catchUpStages: [String: Set<String>] = [:]
  /// The versions of the compiler or interpreter that students packed some files with, by their digest.
  public var sourceVersions: [String: [String]] = [:]
  /// The stages whose results only a rejudging replaces.
  public var releasedStages: Set<String> = []
  /// The digests of untouched starters.
  public var starters: Set<String> = []

  /// What the students who were left out of these records have submitted for.
  public var otherScopes: Set<Scope> = []

  public init() {}

  /// The records of some students. Set `otherScopes` first, and their grades are the same as in the whole class.
  public func only(_ ids: [String]) -> ClassRecords {
    var records = self
    records.students = students.filter { ids.contains($0.id) }
    records.submissions = submissions.filter { ids.contains($0.student) }
    records.extensions = extensions.filter { ids.contains($0.student) }
    records.adjustments = adjustments.filter { ids.contains($0.student) }
    records.overrides = overrides.filter { ids.contains($0.student) }
    return records
  }
}

extension Gradebook {
  /// Reads what the points of the class are computed from.
  ///
  /// - Parameters:
  ///   - student: The id of the only student to read; nil for the whole class.
  ///   - rejudgings: Those to treat as applied, to see what they would change.
  public func classRecords(of student: String? = nil, assuming rejudgings: [Rejudging] = []) throws
    -> ClassRecords
  {
    let own = student == nil ? "1" : "student = ?"
    let ownDigests = student == nil ? "1" : "digest IN (SELECT digest FROM submission WHERE student = ?)"
    let arguments = StatementArguments([student].compactMap(\.self))
    return try read { database in
      var records = ClassRecords()
      records.students = try student.map { [Student(id: $0)] } ?? students()
      records.extensions = try extensions()
      records.adjustments = try adjustments()
      records.overrides = try overrides()
      records.holds = try holds()
      records.releasedStages = try releasedStageIDs()
      let sql = "SELECT * FROM correctedSubmission WHERE \(own) ORDER BY receivedMilliseconds, id"
      records.submissions = try Row.fetchAll(database, sql: sql, arguments: arguments).map(Submission.init)
      records.starters = try Self.starters(in: database)
      records.catchUpStages = try Self.catchUpStages(where: ownDigests, arguments, in: database)
      for row in try Row.fetchAll(
        database, sql: "SELECT digest, version FROM sourceVersion WHERE \(ownDigests)", arguments: arguments)
      {
        records.sourceVersions[row[0], default: []].append(row[1])
      }
      try readResults(where: ownDigests, arguments, assuming: rejudgings, into: &records, in: database)
      return records
    }
  }

  /// Reads the results of some files again, without those of the rest of the class.
  public func updateResults(
    of work: ClassRecords.Work, in records: inout ClassRecords, assuming rejudgings: [Rejudging]
  )
    throws
  {
    records.results[work] = nil
    try read {
      try readResults(
        where: "week = ? AND digest = ?", [work.week, work.digest], assuming: rejudgings, into: &records,
        in: $0)
    }
  }

  private func readResults(
    where condition: String, _ arguments: StatementArguments, assuming rejudgings: [Rejudging],
    into records: inout ClassRecords, in database: Database
  ) throws {
    let counting = "SELECT id FROM countingAttempt WHERE \(condition) \(CountingAttempt.newestFirst)"
    records.results.merge(try results(counting, arguments, in: database)) { $1 }
    for rejudging in rejudgings {
      let newer = try results(
        """
        SELECT MAX(attempt.id) FROM attempt JOIN attemptEnd ON attemptEnd.attempt = attempt.id
        WHERE \(condition) AND rejudging = ? AND outcome <> 'labError' GROUP BY digest, onlyStages ORDER BY 1 DESC
        """, arguments + [rejudging.id], in: database)
      records.results.merge(newer) { $1 + $0 }
    }
    let withOwnContract = """
      SELECT id FROM attempt JOIN attemptEnd ON attempt = id
      WHERE \(condition) AND contractMismatch IS NULL AND outcome <> 'labError'
        AND digest IN (SELECT digest FROM attempt JOIN attemptEnd ON attempt = id WHERE contractMismatch IS NOT NULL)
      ORDER BY finishedMilliseconds DESC
      """
    if records.results.values.joined().contains(where: { $0.contractMismatch != nil }) {
      records.resultsWithOwnContract.merge(try results(withOwnContract, arguments, in: database)) { $1 }
    }
    let ended = try Row.fetchAll(
      database,
      sql:
        "SELECT DISTINCT week, digest FROM attempt JOIN attemptEnd ON attempt = id WHERE \(condition) AND outcome = 'labError'",
      arguments: arguments)
    records.labErrors.formUnion(ended.map { ClassRecords.Work(week: $0[0], digest: $0[1]) })
  }

  private func results(
    _ attempts: String, _ arguments: StatementArguments, in database: Database
  ) throws -> [ClassRecords.Work: [ClassRecords.Result]] {
    var points: [Int64: [String: Int]] = [:]
    let sums = try Row.fetchCursor(
      database,
      sql: """
        SELECT attempt, stage, SUM(points) FROM score JOIN scenario ON scenario.id = score.scenario
        WHERE attempt IN (\(attempts)) GROUP BY attempt, stage
        """, arguments: arguments)
    while let row = try sums.next() { points[row[0], default: [:]][row[1]] = row[2] }
    var outlines: [Int64: [StageOutline]] = [:]
    for row in try Row.fetchAll(database, sql: "SELECT id, text FROM document WHERE kind = 'stages'") {
      outlines[row[0]] = try decoded([StageOutline].self, row[1])
    }
    let rows = try Row.fetchAll(
      database,
      sql: """
        SELECT id, identity, week, digest, outcome, message, messageTemplate, stages, remarks, isSandboxed, onlyStages,
          toolchainFailure, contractMismatch, suiteVersion
        FROM attempt JOIN attemptEnd ON attempt = id WHERE id IN (\(attempts))
        """, arguments: arguments)
    var results: [ClassRecords.Work: [ClassRecords.Result]] = [:]
    let byID = Dictionary(rows.map { ($0["id"] as Int64, $0) }) { $1 }
    for row in try Int64.fetchAll(database, sql: attempts, arguments: arguments).compactMap({ byID[$0] }) {
      var result = ClassRecords.Result(
        identity: row["identity"], outcome: row["outcome"], message: row.storedMessage,
        stages: outlines[row["stages"]] ?? [],
        pointsByStage: points[row["id"]] ?? [:],
        remarks: row["remarks"] == "[]" ? [] : try decoded([String].self, row["remarks"]),
        isSandboxed: row["isSandboxed"], onlyStages: Scope.stages(in: row["onlyStages"]))
      result.toolchainFailure = row.toolchainFailure
      result.contractMismatch = row.contractMismatch
      result.suiteVersion = row["suiteVersion"]
      results[ClassRecords.Work(week: row["week"], digest: row["digest"]), default: []].append(result)
    }
    return results
  }
}
