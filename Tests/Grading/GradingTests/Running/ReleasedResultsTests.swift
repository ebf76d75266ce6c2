import Curriculum
import Decisions
import GradebookDatabase
import Grader
import Intake
import TestSupport
import Testing
import Weeks

struct ReleasedResultsTests {
  @Test
  func `Other terms and merged results replace only the stages that are not released, except in a rejudging`()
    throws
  {
    let term = try Term()
    try term.submit("ana", at: "2020-09-01")
    let gradebook = try term.open().gradebook
    let (work, results) = try #require(try gradebook.classRecords().results.first)
    try gradebook.release([], of: results[0].identity, stages: ["1A"])
    var terms = GradingTerms(
      Suites.week1, key: try gradebook.seedKey(week: "week1"), seeds: 3, isSandboxed: true, settings: "",
      reason: "")
    func firstStages() throws -> [String] {
      try ReleasedResults(in: gradebook).plan([work.digest, "new"], under: terms).groups.map {
        $0.terms.stages[0].id
      }
    }
    #expect(try firstStages() == ["1B", "1A"])
    var other = try #require(try gradebook.attemptFile(results[0].identity))
    other.attempt.identity = "from another machine"
    other.attempt.scores = []
    try gradebook.merge(other)
    #expect(try term.points()["ana"] == "15")
    terms.rejudging = "any"
    #expect(try firstStages() == ["1A"])
  }
}
