import Foundation
import GRDB
import Platform
import SQLiteSupport
import SharedRecords

/// A failing run of a submission that its student may see.
public struct ReleasedRun: Sendable, Equatable {
  public var scenario: String
  /// Whether the student's own `lab test` brings it back, with the seed that the trace names.
  public var isRepeatable: Bool
  /// The run with its trace, as `FailureTrace` writes it.
  public var trace: Data

  public init(scenario: String, isRepeatable: Bool, trace: Data) {
    self.scenario = scenario
    self.isRepeatable = isRepeatable
    self.trace = trace
  }
}

extension Gradebook {
  /// Keeps the failing runs of some stages of an attempt for the students whose submission it is. Once released, they stay as they are.
  public func release(_ runs: [ReleasedRun], of attempt: String, stages: [String]) throws {
    try write { database in
      let find = "SELECT id, week, digest FROM attempt WHERE identity = ?"
      guard let row = try Row.fetchOne(database, sql: find, arguments: [attempt]) else {
        throw GradebookError.refused("the attempt \(attempt) is not in \(file).")
      }
      let id: Int64 = row["id"]
      let known = try String.fetchSet(
        database, sql: "SELECT stage FROM releasedStage WHERE attempt = ?", arguments: [id])
      let stages = stages.filter { !known.contains($0) }
      guard !stages.isEmpty else { return }
      let change = try log(
        .released, week: row["week"],
        "\((row["digest"] as String).prefix(12)), \(stages.joined(separator: " ")): \(runs.count.counted("failing run"))",
        in: database)
      try database.execute(
        sql: "INSERT OR IGNORE INTO release (attempt, change) VALUES (?, ?)", arguments: [id, change])
      for stage in stages {
        try database.execute(
          sql: "INSERT INTO releasedStage (attempt, stage) VALUES (?, ?)", arguments: [id, stage])
      }
      for run in runs {
        let packed = SourceEncoding.pack(run.trace)
        try database.execute(
          sql: """
            INSERT OR IGNORE INTO releasedRun (attempt, scenario, isRepeatable, encoding, size, content)
            VALUES (?, ?, ?, ?, ?, ?)
            """,
          arguments: [
            id, run.scenario, run.isRepeatable, packed.encoding.rawValue, run.trace.count, packed.content,
          ])
      }
    }
  }

  /// The failing runs of an attempt that were released, by scenario; nil if none were yet.
  public func releasedRuns(of attempt: String) throws -> [String: ReleasedRun]? {
    try read { database in
      let number = "SELECT attempt FROM release JOIN attempt ON id = attempt WHERE identity = ?"
      guard let id = try Int64.fetchOne(database, sql: number, arguments: [attempt]) else { return nil }
      let rows = try Row.fetchAll(
        database,
        sql: "SELECT scenario, isRepeatable, encoding, size, content FROM releasedRun WHERE attempt = ?",
        arguments: [id])
      return try Dictionary(
        uniqueKeysWithValues: rows.map { row in
          guard let encoding = SourceEncoding(rawValue: row[2]),
            let trace = encoding.unpack(row[4], size: row[3])
          else { throw GradebookError.damaged(file: file) }
          return (row[0], ReleasedRun(scenario: row[0], isRepeatable: row[1], trace: trace))
        })
    }
  }

  /// The ids of the stages that were released, by the identity of their attempt.
  public func releasedStages() throws -> [String: Set<String>] {
    try read { database in
      let rows = try Row.fetchAll(
        database, sql: "SELECT identity, stage FROM releasedStage JOIN attempt ON id = attempt")
      return Dictionary(rows.map { ($0[0], [$0[1]]) }) { $0.union($1) }
    }
  }

  /// The stages that are released for any attempt.
  public func releasedStageIDs() throws -> Set<String> {
    try read { try String.fetchSet($0, sql: "SELECT DISTINCT stage FROM releasedStage") }
  }
}

extension Gradebook {
  /// Lets students see their marks in an assignment that a person marks.
  package func releaseMarks(in scope: Scope) throws {
    try write { _ = try log(.released, student: nil, in: scope, "the marks", in: $0) }
  }

  /// The names of the assignments whose marks are released.
  package func assignmentsWithReleasedMarks() throws -> Set<String> {
    try read { database in
      // A release of failing runs names only a week.
      let releases = try Self.changes(
        where: "student IS NULL AND assignment IS NOT NULL AND action = ?", [Change.Action.released.rawValue],
        in: database)
      return Set(releases.compactMap(\.assignment))
    }
  }
}
