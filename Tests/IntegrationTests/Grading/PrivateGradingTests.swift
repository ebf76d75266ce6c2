import Curriculum
import Decisions
import Foundation
import GradePolicy
import GradebookDatabase
import Intake
import Platform
import TestSupport
import Testing
import Weeks

struct PrivateGradingTests {
  @Test(.needsSandbox)
  func `A private scenario costs a mutant points, unless the solution fails it too`() throws {
    let folder = try Scratch.folder()
    try FixedSeeds.installKeys(in: folder)
    let sources = folder.appendingPathComponent("submissions/eve/Sources/Raft")
    try FileManager.default.copySources(
      at: LabProcess.repository.appendingPathComponent("Solutions/week1-raft/Sources/Raft"), to: sources)
    let election = sources.appendingPathComponent("Raft+Election.swift")
    try String(contentsOf: election, encoding: .utf8).replacing("isMajority(votes)", with: "!votes.isEmpty")
      .write(to: election, atomically: true, encoding: .utf8)
    func grade(with scenarios: String) throws -> LabProcess.Result {
      try Data(scenarios.utf8).write(to: folder.appendingPathComponent(PrivateScenarios.fileName))
      return try LabProcess.run(
        "grade", "submissions", "--week", "week1", "--seeds", "3", "--json", in: folder)
    }

    let unfair = try grade(with: SampleFiles.privateScenarios.replacing("isolate", with: "crash"))
    #expect(unfair.status == 64 && unfair.errors.contains("allows no crashes"), "\(unfair.errors)")

    let graded = try grade(with: SampleFiles.privateScenarios)
    #expect(graded.status == 0, "\(graded.errors)")
    let submission = try #require((try Document(graded.output).top["submissions"] as? [[String: Any]])?.first)
    let stage = try #require((submission["stages"] as? [[String: Any]])?.first)
    let scenario = try #require((stage["scenarios"] as? [[String: Any]])?.last)
    #expect(scenario["id"] as? String == "1A.exile" && scenario["outcome"] as? String == "failed")
    // The stage is worth what it was, and the private scenario takes its share of that.
    let (earned, worth) = (try #require(stage["points"] as? Int), Suites.week1.stages[0].maxPoints)
    let grades = try OpenGradebook(
      .init(reading: folder.path + "/gradebook.sqlite"), suites: Suites.all, warns: false
    ).grades()
    let part = try #require(grades.rows[0].cells[0].parts.first)
    #expect(part.maxHundredths == 100 * worth)
    #expect(part.hundredths == Int((Double(100 * earned * worth) / Double(worth + 5)).rounded()))
  }
}
