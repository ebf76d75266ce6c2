import Foundation
import Grading
import Platform
import Records
import Runner
import Testing
import Weeks

struct PrivateScenarioTests {
  static let file = """
    1A.exile:
      title: the exiled leader returns
      based_on: 1A.reelect
      points: 5
      nodes: 3
      faults:
        - isolate leader, wait 500-900 ms
        - repair, wait 50 ms

    """

  @Test(arguments: [
    ("1A.reelect", "1A.reelekt", "3: there is no scenario \"1A.reelekt\". Did you mean: 1A.reelect"),
    ("1A.exile", "1B.exile", "1: the id of a scenario"),
    ("1A.exile", "1A.elect", "1: the course has a scenario"),
    ("points: 5", "points: many", "4: \"points\" must be"), ("nodes: 3", "nodes: 40", "5: \"nodes\" must be"),
    ("isolate", "isolat", "7: there is no fault \"isolat\". Did you mean: isolate"),
    ("leader,", "boss,", "7: there is no node"), ("50 ms", "50 s", "8: a wait must be"),
    ("faults", "fault", "6: there is no key"),
  ])
  func `A mistake is named with its line`(old: String, new: String, message: String) {
    let error = #expect(throws: SettingsError.self) {
      try PrivateScenarios(Self.file.replacing(old, with: new), file: "p", course: Suites.all)
    }
    #expect(error?.description.hasPrefix("p:" + message) == true, "\(error?.description ?? "")")
  }

  @Test(.tags(.slow), .enabled(if: runsSlowTests && SandboxProbe.isThere))
  func `A private scenario costs a mutant points, unless the solution fails it too`() throws {
    let folder = try InstalledLab.emptyFolder()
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

    let unfair = try grade(with: Self.file.replacing("isolate", with: "crash"))
    #expect(unfair.status == 64 && unfair.errors.contains("allows no crashes"), "\(unfair.errors)")

    let graded = try grade(with: Self.file)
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
    let part = try #require(grades.rows[0].weeks[0].parts.first)
    #expect(part.maxHundredths == 100 * worth)
    #expect(part.hundredths == Int((Double(100 * earned * worth) / Double(worth + 5)).rounded()))
  }
}
