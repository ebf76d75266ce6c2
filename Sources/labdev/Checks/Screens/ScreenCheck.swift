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
  /// Whether the note on a stopped timer points at the cause; nil without one.
  let notesCause: Bool?
  /// How the correct program ends the shrunk run, as `lab replay` would run it; nil if it passes.
  let unfairVerdict: String?
  /// Whether it gets past the failure to a check whose steps were removed, so that `lab replay` runs the whole seed.
  let needsWholeRun: Bool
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
      let layout = story.layout(columns: 80)
      return (layout.lines.map { $0.text + "\n" }.joined(), !causes.isDisjoint(with: layout.events))
    }
    (text, showsCause) = screen(of: picture)
    marksCause = picture.violation.wrongStep.map(causes.contains)
    notesCause = picture.violation.timerStop.map(causes.contains)
    var fixed = correct.replay(
      scenario, seed: failure.seed, recorded: .passed, alterations: explanation.alterations)
    // Stricter than `lab replay`, which also allows for a second bug that stops progress. This program has none.
    needsWholeRun = !fixed.isFair
    if needsWholeRun { fixed = correct.replay(scenario, seed: failure.seed, recorded: .passed) }
    let isPass = [.passed, .notExercised].contains(fixed.outcome)
    unfairVerdict = isPass ? nil : (fixed.message ?? fixed.outcome.words).english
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
      Set($0.events.flatMap(\.fieldChanges).map(\.path.fieldNames))
    }
    let common = shapes[0].intersection(shapes[1])
    func data(of event: RunPicture.Event, in picture: RunPicture) -> [[String]] {
      [
        event.effects.flatMap {
          $0.words.values + [$0.message.flatMap { picture.messages[$0].contents } ?? ""]
        }, event.changes.map(\.after),
        (event.fieldChanges.filter { common.contains($0.path.fieldNames) } + event.diskChanges).map {
          FieldSummary.text(of: [$0], columns: 1_000)
        }.sorted(),
      ]
    }
    return zip(mutant.events, correct.events).first { data(of: $0, in: mutant) != data(of: $1, in: correct) }?
      .0
  }
}

/// The shrunk run behind a screen, as `labdev screens` saves it.
struct ScreenFailure: Codable, Sendable {
  let scenario: String
  let seed: UInt64
  let outcome: Outcome
  var alterations: Alterations = .none
}
