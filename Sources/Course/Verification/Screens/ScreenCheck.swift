import Curriculum
import Diagnosis
import Runner
import Stories
import StudentCommands
import WeekDiagrams

/// Whether a mutant's failure screen shows the handler in which its run first differs from the correct program's.
struct ScreenCheck: Sendable {
  /// The screen, as `lab test` would print it.
  let text: String
  /// The first handler that differs; nil if the runs are the same, or if the picture lacks their beginning.
  let cause: String?
  let showsCause: Bool
  /// Nil if the screen marks no wrong step.
  let marksCause: Bool?
  /// For each note, whether it points at the cause.
  let notes: [Clue: Bool]
  /// For each clue, whether the screen shows the cause without it.
  let showsCauseWithout: [Clue: Bool]

  /// Nil if the run is too long to draw.
  init?(_ explanation: Explanation, of failure: ScreenFailure, in suite: Suite, correct: SuiteRunner) throws {
    guard let picture = try explanation.picture(in: suite) else { return nil }
    let scenario = explanation.result.scenario
    var limited = explanation.alterations
    limited.eventLimit = EventLimit(picture.events.count)
    let run = correct.inspect(scenario, seed: failure.seed, alterations: limited)
    let facts = RunFacts(
      suite: suite, scenario: scenario, seed: failure.seed, alterations: limited, result: run)
    let other = try RunPicture(trace: run.trace, about: facts, inspection: run.inspection)
    let first = picture.eventsLeftOut == 0 ? Self.firstDifference(picture, other) : nil
    // The same mistake may do harm only at a later occasion.
    let causes = Set(
      first.map { first in
        picture.events[first.id...].filter { Self.path(of: $0) == Self.path(of: first) }.map(\.id)
      } ?? [])
    cause = first.map { "\($0.milliseconds) ms \($0.briefStory.english)" }
    func screen(of picture: RunPicture) -> (text: String, showsCause: Bool) {
      var story = explanation.story(with: picture)
      // The lines that `lab test` adds take room too.
      (story.failure, story.pictureFile) = (1, "page.html")
      let layout = story.layout(columns: 100)
      return (layout.lines.map { $0.text + "\n" }.joined(), !causes.isDisjoint(with: layout.events))
    }
    (text, showsCause) = screen(of: picture)
    marksCause = picture.violation.wrongStep.map(causes.contains)
    notes = Dictionary(
      uniqueKeysWithValues: (picture.notes ?? []).map { ($0.clue, !causes.isDisjoint(with: $0.events)) })
    showsCauseWithout = Dictionary(
      uniqueKeysWithValues: Clue.allCases.map { clue in
        var reduced = picture
        reduced.findCauses(testingWith: explanation.experiments, without: [clue])
        return (clue, screen(of: reduced).showsCause)
      })
  }

  /// Equal for handlers of one kind that have the same kinds of effect and change the same fields.
  private static func path(of event: RunPicture.Event) -> Set<String> {
    Set(
      [event.inputKind] + event.effects.map { "\($0.kind) \($0.source ?? "")" } + event.changes.map(\.field))
  }

  private static func firstDifference(_ mutant: RunPicture, _ correct: RunPicture) -> RunPicture.Event? {
    // A patch may add or remove a field.
    let shapes = [mutant, correct].map {
      Set($0.events.flatMap { $0.fields ?? [] }.map { FieldPath($0.path).shape })
    }
    let common = shapes[0].intersection(shapes[1])
    func data(of event: RunPicture.Event, in picture: RunPicture) -> [[String]] {
      [
        event.effects.map(picture.output), event.changes.map(\.after),
        (event.fieldChanges.filter { common.contains(FieldPath($0.path).shape) } + event.diskChanges).map(
          \.text
        ).sorted(),
      ]
    }
    return zip(mutant.events, correct.events).first { data(of: $0, in: mutant) != data(of: $1, in: correct) }?
      .0
  }
}

/// The shrunk run behind a screen, as `lab verify --screens` saves it.
struct ScreenFailure: Codable, Sendable {
  let scenario: String
  let seed: UInt64
  let outcome: Outcome
  var alterations: Alterations = .none
}
