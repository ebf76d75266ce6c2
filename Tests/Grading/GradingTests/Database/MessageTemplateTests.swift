import Foundation
import GRDB
import GradebookDatabase
import Localization
import ProgressDatabase
import SharedRecords
import Testing

struct MessageTemplateTests {
  private let message: Text = "\("n2" as String) voted twice"

  private var score: ScenarioRecord {
    ScenarioRecord(
      stage: "1A", scenario: "1A.tie", title: "", outcome: "failed", points: 0, maxPoints: 5, seedsRun: 1,
      seedsFailed: 1, failingSeed: 1, message: message, requirementID: "one-vote", virtualMilliseconds: 0,
      wallMilliseconds: 0)
  }

  private func translated(_ text: Text?) -> String? {
    text?.rendered(by: Translator(language: "xx", catalog: ["{0} voted twice": "TWICE {0}"]))
  }

  @Test func `A failure keeps its template, and one from before the migration stays English`() throws {
    let file = Samples.file()
    let failure = FailureRecord(
      id: nil, run: nil, week: "week1", scenario: "1A.tie", seed: 1, nodeCount: 3, outcome: "failed",
      message: message, requirementID: "one-vote", sourceDigest: "", createdMilliseconds: 0)
    let oldID = try ProgressStore(file: file).recordFailure(failure)
    try DatabaseQueue(path: file).write { database in
      for table in ["failure", "scenarioResult"] {
        for column in ["messageTemplate", "requirementID"] {
          try database.execute(sql: "ALTER TABLE \(table) DROP COLUMN \(column)")
        }
      }
      try database.execute(sql: "DELETE FROM grdb_migrations WHERE identifier LIKE '6 %'")
    }
    let store = try ProgressStore(file: file)
    let (old, new) = try (store.failure(oldID), store.failure(store.recordFailure(failure)))
    #expect(translated(old?.message) == "n2 voted twice" && old?.requirementID == nil)
    #expect(translated(new?.message) == "TWICE n2" && new?.requirementID == "one-vote")
  }

  @Test func `Templates and ids reach the gradebook through a shard's result`() throws {
    let (home, shard) = (try Gradebook(file: Samples.file()), try Gradebook(file: Samples.file()))
    guard case .begun(let open) = try shard.begin(Samples.attempt("d1", key: home.seedKey(week: "week1").id))
    else {
      Issue.record("the attempt did not begin")
      return
    }
    try shard.record(score, attempt: open)
    try shard.finish(open, AttemptEnd(outcome: "failed", message: message))
    let file = try #require(try shard.attemptFile(open.identity)).write(
      into: FileManager.default.temporaryDirectory)
    try home.merge(AttemptFile(reading: file))
    let merged = try home.countingScores(week: "week1")["d1"]?.first
    #expect(translated(merged?.message) == "TWICE n2" && merged?.requirementID == "one-vote")
    #expect(try translated(home.classRecords().results.values.first?.first?.message) == "TWICE n2")
  }

  @Test(arguments: [nil, "[", "[\"something else\"]"] as [String?])
  func `JSON keeps the English message, which is used if the template is missing or wrong`(template: String?)
    throws
  {
    var json = try #require(JSONSerialization.jsonObject(with: JSONEncoder().encode(score)) as? [String: Any])
    #expect(json["message"] as? String == "n2 voted twice")
    json["messageTemplate"] = template
    json["requirementID"] = nil
    let read = try JSONDecoder().decode(
      ScenarioRecord.self, from: JSONSerialization.data(withJSONObject: json))
    #expect(translated(read.message) == "n2 voted twice")
  }
}
