import Curriculum
import Foundation
import Intake
import Runner
import Settings
import TestSupport
import Testing
import Weeks

struct PrivateScenarioTests {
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
      try PrivateScenarios(
        SampleFiles.privateScenarios.replacing(old, with: new), file: "p", course: Suites.all)
    }
    #expect(error?.description.hasPrefix("p:" + message) == true, "\(error?.description ?? "")")
  }

  @Test func `A stage keeps its plans for lab explore when it gets private scenarios`() throws {
    let scenarios = try PrivateScenarios(SampleFiles.privateScenarios, file: "p", course: Suites.all)
    let stage = try scenarios.added(to: Suites.week1).stage(named: "1A")
    #expect(stage.scenarios.last?.id == "1A.exile" && stage.exploration != nil)
  }
}
