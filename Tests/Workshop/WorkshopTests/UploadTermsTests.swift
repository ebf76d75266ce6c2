import Curriculum
import Decisions
import Grader
import Intake
import Runner
import TestSupport
import Testing
import Weeks

struct UploadTermsTests {
  @Test
  func `An upload for a week is graded in its assigned stages, with all seeds and the private scenarios`()
    throws
  {
    let term = try Term(
      settings: Term().lab("gradebook --settings --calendar day --start 2027-03-06 --time-zone UTC"))
    try term.write(
      "1A.exile: {title: exile, based_on: 1A.reelect, points: 5, faults: [isolate leader, repair]}\n",
      to: "private-scenarios.yaml")
    let open = try term.open()
    let host = GradingHost(
      currentSuites: { Suites.all }, checkPrivateScenarios: { _ in }, install: { _ in }, resumableExitCode: 75
    )
    let run = try GradingRun(open.item(for: Suites.week1), in: open, options: GradingOptions(), host: host)
    let terms = try #require(try run.uploadTerms().first)
    #expect(terms.stages.map(\.id) == ["1A"] && terms.stages[0].scenarios.last?.id == "1A.exile")
    #expect(terms.isSandboxed && terms.searchesAllSeeds)
  }
}
