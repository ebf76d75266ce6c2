import Curriculum
import Diagnosis
import Localization
import Testing
import Verification
import WeekDiagrams
import Weeks
import labdev

struct OutdatedPictureTests {
  @Test func `A picture is outdated if only a template differs`() throws {
    var redrawn = try #require(MistakePicture.all(of: Suites.week1.stages[0], in: Suites.week1).first).trace
    redrawn.picture.facts.evidence = "n\(2) voted twice"
    var stored = try FailureTrace(json: redrawn.json(texts: .templates))
    #expect(try Verifier.isUpToDate(stored, redrawn))
    stored.picture.facts.evidence = Text(verbatim: "n2 voted twice")
    #expect(try !Verifier.isUpToDate(stored, redrawn))
  }
}
