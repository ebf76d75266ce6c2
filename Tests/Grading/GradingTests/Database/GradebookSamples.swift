import Foundation
import GradebookDatabase
import Localization
import SharedRecords

/// Values that the tests of the gradebook share.
enum Samples {
  static func file() -> String {
    FileManager.default.temporaryDirectory.appendingPathComponent("gradebook-\(UUID()).sqlite").path
  }

  static func submission(
    _ student: String, _ digest: String, receivedMilliseconds: Int = 1_000, week: String = "week1"
  ) -> NewSubmission {
    NewSubmission(
      student: student, week: week, digest: digest,
      files: [
        "Sources/Raft/Raft.swift": Data("struct Raft { /* \(digest) */ }".utf8),
        "Sources/Raft/Empty.swift": Data(),
      ],
      receivedMilliseconds: receivedMilliseconds, dropped: ["Package.swift: the grader has its own"],
      source: "\(student).zip")
  }

  static func attempt(
    _ digest: String, key: String = "key", seeds: Int = 10, suite: String = "1", rejudging: String? = nil
  ) -> NewAttempt {
    NewAttempt(
      week: "week1", digest: digest,
      conditions: GradingConditions(
        seedKey: key, seedsPerScenario: seeds, suiteVersion: suite, isSandboxed: true),
      sandbox: "bubblewrap", labVersion: "0", labKitVersion: "1",
      stages: [
        StageOutline(id: "1A", title: "Leader election", maxPoints: 15, isBonus: false),
        StageOutline(id: "1F", title: "Bonus", maxPoints: 5, isBonus: true),
      ], reason: "a test", rejudging: rejudging)
  }

  static func score(_ scenario: String, _ points: Int, stage: String = "1A") -> ScenarioRecord {
    ScenarioRecord(
      stage: stage, scenario: scenario, title: "title of \(scenario)",
      outcome: points > 0 ? "passed" : "failed",
      points: points, maxPoints: 5, seedsRun: 10, seedsFailed: points > 0 ? 0 : 3,
      failingSeed: points > 0 ? nil : .max, message: points > 0 ? nil : "Election safety: n1 and n4",
      virtualMilliseconds: 7, wallMilliseconds: 2)
  }
}

extension Gradebook {
  /// Grades some files with these points for scenarios of 1A.
  @discardableResult
  func grade(
    _ digest: String, _ points: [Int], isRegrade: Bool = false, rejudging: String? = nil,
    outcome: String = "passed"
  ) throws -> String? {
    let new = Samples.attempt(digest, rejudging: rejudging)
    guard case .begun(let open) = try begin(new, isRegrade: isRegrade) else { return nil }
    for (index, points) in points.enumerated() {
      try record(Samples.score("1A.\(index)", points), attempt: open)
    }
    try finish(open, AttemptEnd(outcome: outcome))
    return open.identity
  }
}
