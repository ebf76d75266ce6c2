import Exports
import Foundation
import GradePolicy
import Localization
import Settings
import SharedRecords
import Testing

struct FeedbackLanguageTests {
  private static let translator: Translator = Translator(
    language: "xx",
    catalog: [
      "{0} voted twice": "TWICE {0}", "A node votes for one candidate a term.": "RULE",
      "{0} late": "LATE {0}",
      "1 day": "DAY", "points": "POINTS", "leader": "ALTERED", "a title": "ALTERED",
    ])

  @Test(arguments: [(Feedback.full, "TWICE leader"), (Feedback.property, "RULE")])
  func `Feedback translates messages, finds the requirement by its id, and alters no data`(
    detail: Feedback, expected: String
  ) throws {
    var settings = SampleClass.settings()
    settings.weeks["week1"]?.feedback = detail
    let grades = try SampleClass.grades(SampleClass.gradebook(), settings)
    let score = ScenarioRecord(
      stage: "1B", scenario: "1B.crash", title: "a title", outcome: "failed", points: 0, maxPoints: 10,
      seedsRun: 1,
      seedsFailed: 1, failingSeed: 1, message: "\("leader" as String) voted twice",
      requirementID: "one-vote-per-term",
      virtualMilliseconds: 0, wallMilliseconds: 0)
    let feedback = StudentFeedback(
      grades, row: try #require(grades.row(of: "s2")), item: SampleClass.week1, scores: [score])
    for form in try Language.using(Self.translator, { [try feedback.page(), feedback.markdown()] }) {
      for part in [expected, "LATE DAY", "POINTS"] { #expect(form.contains(part)) }
      #expect(!form.contains("ALTERED"))
    }
    let json = try Language.using(Self.translator, feedback.gradescope)
    #expect(!String(decoding: json, as: UTF8.self).contains(expected))
  }
}
