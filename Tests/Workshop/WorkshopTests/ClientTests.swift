import Foundation
import Platform
import ProgressDatabase
import SharedRecords
import TestSupport
import Testing
import WorkshopAPI
import WorkshopClient

struct ClientTests {
  @Test(arguments: [
    ("localhost:8700", "http://localhost:8700", false),
    (" <HTTPS://lab.x.edu/ds/> ", "https://lab.x.edu/ds", false),
    ("http://127.0.0.1:1/board#secret", "http://127.0.0.1:1", false),
    ("http://[::1]:5/", "http://[::1]:5", false),
    ("http://localhost.x.edu", "http://localhost.x.edu", true),
    ("lab.x.edu/ds?a=b", "http://lab.x.edu/ds", true),
  ])
  func `An address is read as it is typed or pasted`(typed: String, url: String, isUnencrypted: Bool) throws {
    let address = try ServerAddress(typed)
    #expect(address.url == url && address.isUnencrypted == isUnencrypted)
  }

  @Test(arguments: ["", "file:///etc/hosts", "http://", "http://me:secret@x.edu", "localhost:99999", "a b"])
  func `Anything else is refused`(typed: String) {
    #expect(throws: UsageError.self) { try ServerAddress(typed) }
  }

  private func problem(_ runs: [(minute: Int, outcome: String?, scenario: String?, requirement: String?)])
    -> ProgressReport.Problem?
  {
    ProgressReport.Problem(
      latestOf: runs.reversed().map {
        RunFailure(
          week: "week1", startedMilliseconds: 60_000 * $0.minute, outcome: $0.outcome, scenario: $0.scenario,
          requirementID: $0.requirement)
      })
  }

  @Test func `A problem lasts through other scenarios and typos, but not through breaks`() {
    let latest = problem([
      (0, "failed", "1A.elect", "votes"), (5, "failed", "1A.elect", "terms"),
      (10, "failed", "1A.elect", "votes"),
      (14, "failed", "1A.split", "votes"), (500, "failed", "1A.elect", "votes"),
      (502, "didNotBuild", nil, nil),
      (503, "failed", "1A.elect", "votes"),
    ])
    #expect(latest?.requirement == "votes" && latest?.runs == 4 && latest?.seconds == 7 * 60)
    #expect(problem([(0, "failed", "1A.elect", "votes"), (1, nil, nil, nil)]) == nil)
    #expect(problem([(0, "crashed", "1A.elect", nil), (1, "crashed", "1A.split", nil)])?.runs == 1)
    #expect(problem([(0, "didNotBuild", nil, nil), (3, "didNotBuild", nil, nil)])?.seconds == 180)
  }

  @Test func `The records give each run's first failure, and leave out projects and empty runs`() throws {
    let store = try ProgressStore(file: Scratch.folder().path + "/progress.sqlite")
    for (week, outcomes, end) in [
      ("week1", ["passed", "skipped", "failed", "crashed"], "failed"), ("week1", [], "didNotBuild"),
      ("week1", ["passed"], "passed"), ("own", ["failed"], "failed"), ("week1", [], ""),
    ] {
      let run = try store.beginRun(
        NewRun(week: week, arguments: "", seed: 1, mode: "together", sourceDigest: "", labVersion: ""))
      for outcome in outcomes {
        try store.record(
          ScenarioRecord(
            stage: "1A", scenario: "1A." + outcome, title: "", outcome: outcome, points: 0, maxPoints: 1,
            seedsRun: 1,
            seedsFailed: 0, failingSeed: nil, message: nil, virtualMilliseconds: 0, wallMilliseconds: 0),
          run: run)
      }
      if !end.isEmpty { try store.finishRun(run, outcome: end, points: 0, maxPoints: 0, wallMilliseconds: 0) }
    }
    let runs = try store.runFailures(in: ["week1"], limit: 9)
    #expect(runs.map(\.outcome) == [nil, "didNotBuild", "failed"] && runs.last?.scenario == "1A.failed")
  }
}
