import Checkers
import Diagnosis
import Runner
import Stories
import TestSupport
import Testing

struct RewordingTests {
  /// Gives every message the same wording, full of words that a parser might look for.
  private func reworded(_ text: Text) -> Text {
    text.mappingTemplates { _ in "No progress: n2 drops index 1 of key k0, o1" }
  }

  @Test(arguments: StudentCase.all.filter(\.hasStoredTrace))
  func `Rewording every message selects the same events`(failure: StudentCase) throws {
    let stored = try StoredTrace(contentsOf: failure.file("trace.gz"))
    var run = try stored.replay(failure)
    let original = try #require(failure.story(of: run, stored.experiments).picture)
    var violation = try #require(run.violation)
    let rule = violation.requirement
    violation.requirement = Requirement(
      rule.id, stage: rule.stage, kind: rule.kind, title: reworded(rule.title),
      sentence: reworded(rule.sentence))
    (violation.seen, violation.expected) = (reworded(violation.seen), violation.expected.map(reworded))
    (run.violation, run.message) = (violation, violation.text)
    var picture = try #require(failure.story(of: run, stored.experiments).picture)
    for var event in picture.events {
      (event.words, event.notes) = (reworded(event.words), event.notes.map(reworded))
      (event.logChange, event.request) = (event.logChange.map(reworded), event.request.map(reworded))
      event.label = event.request?.english ?? event.label
      for index in event.effects.indices { event.effects[index].words = reworded(event.effects[index].words) }
      picture.events[event.id] = event
    }
    for index in picture.operations.indices {
      picture.operations[index].words = reworded(picture.operations[index].words)
    }
    picture.findCauses(testingWith: stored.experiments)
    #expect(original.ranking?.isEmpty == false)
    #expect(picture.ranking == original.ranking)
    #expect(picture.violation == original.violation && picture.requiredEvents == original.requiredEvents)
  }
}
