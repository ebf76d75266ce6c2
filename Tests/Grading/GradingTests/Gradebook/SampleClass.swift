import Checkers
import Foundation
import GradePolicy
import GradebookDatabase
import Settings
import SharedRecords
import TestSupport
import Testing

/// A small class with awkward names, graded in one week of two.
enum SampleClass {
  static let weeks = [
    CourseWeek(
      week: "week1", title: "Raft", maxPoints: 20,
      requirements: [
        Requirement(
          "one-vote-per-term", stage: "1A", title: "One vote per term",
          sentence: "A node votes for one candidate a term.")
      ]),
    CourseWeek(week: "week2", title: "Store", maxPoints: 100),
  ]
  static var week1: GradeItem { Schedule(settings(), weeks: weeks).weeks[0] }
  static let students = [
    Student(id: "s1", name: "Lee, Ana", email: "ana@example.org", section: "A"),
    Student(id: "s2", name: "=HYPERLINK(\"x\")", email: "bo@example.org", section: "B, late"),
    Student(id: "s3", name: "김민수", email: "Kim@Example.org", section: "A"),
    Student(id: "s4", name: "Chris \"CJ\" Jones", email: "cj@example.org", section: "A"),
  ]

  /// Long enough to stand nowhere by chance.
  static let failingSeed: UInt64 = 0x4D5E_EDC0_FFEE

  static func gradebook() throws -> Gradebook {
    let file = FileManager.default.temporaryDirectory.appendingPathComponent("class-\(UUID()).sqlite").path
    let gradebook = try Gradebook(file: file, who: "otto")
    try gradebook.enrol(students)
    for (student, digest, milliseconds) in [("s1", "d1", 0), ("s2", "d2", 90_000_000), ("s3", "d3", 0)] {
      _ = try gradebook.receive(
        NewSubmission(
          student: student, week: "week1", digest: digest,
          files: [
            "Sources/Raft/Raft.swift": Data("// \(digest)".utf8), "Sources/Raft/Deep/Log.swift": Data(),
          ],
          receivedMilliseconds: milliseconds, source: "\(student).zip"))
    }
    try grade("d1", [10, 10], in: gradebook)
    try grade("d2", [10, 0], in: gradebook)
    try gradebook.adjust(["s1"], in: Scope(week: "week1"), hundredths: -50, reason: "no demo")
    return gradebook
  }

  private static func grade(_ digest: String, _ points: [Int], in gradebook: Gradebook) throws {
    let new = NewAttempt(
      week: "week1", digest: digest,
      conditions: GradingConditions(seedKey: "k", seedsPerScenario: 5, suiteVersion: "1", isSandboxed: true),
      sandbox: "bubblewrap", labVersion: "0", labKitVersion: "1",
      stages: [
        StageOutline(id: "1A", title: "Election", maxPoints: 10, isBonus: false),
        StageOutline(id: "1B", title: "Log <b>", maxPoints: 10, isBonus: false),
      ], reason: "test")
    let open = try gradebook.begin(new).required()
    for (index, points) in points.enumerated() {
      try gradebook.record(
        ScenarioRecord(
          stage: index == 0 ? "1A" : "1B", scenario: index == 0 ? "1A.elect" : "1B.crash",
          title: "a title", outcome: points > 0 ? "passed" : "failed", points: points, maxPoints: 10,
          seedsRun: 5,
          seedsFailed: 0, failingSeed: points > 0 ? nil : failingSeed,
          message: points > 0
            ? nil : "One vote per term: n2 voted for n1 in term 1, then for n3 <script> (Raft, 5.2)",
          requirementID: points > 0 ? nil : "one-vote-per-term",
          virtualMilliseconds: 0, wallMilliseconds: 0), attempt: open)
    }
    try gradebook.finish(open, AttemptEnd(outcome: points.contains(0) ? "failed" : "passed"))
  }

  /// Due at the time 0; a day late costs a tenth.
  static func settings() -> CourseSettings {
    var settings = CourseSettings()
    settings.rules.percentADay = 10
    settings.weeks["week1"] = settings.rules
    settings.weeks["week1"]?.due = Date(timeIntervalSince1970: 0)
    settings.weeks["week2"] = settings.rules
    settings.weeks["week2"]?.title = "Key-value store (4711)"
    return settings
  }

  static func grades(_ gradebook: Gradebook, _ settings: CourseSettings = settings()) throws -> ClassGrades {
    ClassGrades(try gradebook.classRecords(), settings: settings, weeks: weeks)
  }
}
