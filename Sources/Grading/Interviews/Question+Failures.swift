import Builds
import Checkers
import Curriculum
import Diagnosis
import Languages
import Runner
import Shrinking
import Stories
import StudentCommands
import TerminalOutput

/// Questions about a run that fails.
extension Question {
  /// Much less than `lab test` spends, because a sheet has two failures and a class many sheets.
  private static let effort: Shrinker.Effort = Shrinker.Effort(events: 30_000, maxProcessorSeconds: 60)
  private static let maxLinesOfQuestion: Int = 34
  private static let maxLinesOfEvidence: Int = 22

  /// Shows the change, and asks for its failure.
  static func whichRule(_ bug: PlantedBug, _ runner: SuiteRunner, _ builder: MutantBuilder) throws
    -> Question?
  {
    guard
      let screen = try screen(
        of: bug.run.scenario, bug.run.seed, runner, builder.suite, lines: maxLinesOfEvidence)
    else { return nil }
    let requirement = screen.requirement
    let others = bug.requirements.map(\.heading).filter { $0 != requirement.heading }.grouped(by: \.self).map
    {
      $0[0]
    }
    var answer: [Text] = ["It breaks \"\(requirement.heading)\": \(requirement.sentence)"]
    if !others.isEmpty { answer.append("In other runs it also breaks: \(others.joined(by: "; "))") }
    return Question(
      kind: .whichRule,
      prompt:
        "Suppose that \(place(of: bug)) is changed like this (- removes a line, + adds one). Which rule of the handout breaks, and how?",
      shown: excerpt(of: bug, builder, context: 5), answer: answer, evidence: screen.lines,
      basis: basis(of: bug))
  }

  /// Shows the failure, and asks for the change.
  static func whereToLook(_ bug: PlantedBug, _ runner: SuiteRunner, _ builder: MutantBuilder) throws
    -> Question?
  {
    try screen(of: bug.run.scenario, bug.run.seed, runner, builder.suite, lines: maxLinesOfQuestion).map {
      screen in
      Question(
        kind: .whereToLook,
        prompt:
          "One line of your code was changed or removed, and now this run fails. Where would you look, and why?",
        shown: screen.lines, answer: ["The change is in \(place(of: bug)):"],
        evidence: excerpt(of: bug, builder, context: 3), basis: basis(of: bug))
    }
  }

  /// Shows a failure of the unchanged code; nil if the seed breaks no rule.
  static func ownFailure(in scenario: Scenario, seed: UInt64, _ runner: SuiteRunner, _ suite: Suite) throws
    -> Question?
  {
    try screen(of: scenario, seed, runner, suite, lines: maxLinesOfQuestion).map { screen in
      Question(
        kind: .ownFailure, prompt: ownFailurePrompt, shown: screen.lines,
        answer: [unknownFix] + [screen.requirement.advice].compactMap(\.self), evidence: [],
        basis: Basis(scenario: scenario, seed: seed))
    }
  }

  /// Shows the message of code that does not build, crashes or hangs.
  static func ownFailure(saying message: Text) -> Question {
    Question(
      kind: .ownFailure, prompt: ownFailurePrompt,
      shown: message.localized.split(separator: "\n").prefix(12).map(String.init), answer: [unknownFix],
      evidence: [])
  }

  private static let ownFailurePrompt: Text =
    "Your code fails like this. What does the message mean, and what would you check or change first?"
  private static let unknownFix: Text =
    "lab does not know the fix. Judge whether the explanation fits the message."

  private static func place(of bug: PlantedBug) -> Text {
    bug.function.map { "`\($0)` in \(bug.mutation.path)" } ?? Text(verbatim: bug.mutation.path)
  }

  private static func basis(of bug: PlantedBug) -> Basis {
    Basis(scenario: bug.run.scenario, seed: bug.run.seed, mutation: bug.mutation)
  }

  private static func excerpt(of bug: PlantedBug, _ builder: MutantBuilder, context: Int) -> [String] {
    bug.mutation.excerpt(
      of: builder.sources[bug.mutation.path].flatMap(SourceText.lines) ?? [], context: context)
  }

  /// The failure screen of `lab test`, without its commands.
  private static func screen(
    of scenario: Scenario, _ seed: UInt64, _ runner: SuiteRunner, _ suite: Suite, lines: Int
  ) throws
    -> (lines: [String], requirement: Requirement)?
  {
    let result = runner.seeded(seed).run(scenario, seeds: 1)
    guard result.violation != nil, result.failingSeed == seed,
      let explanation = Explanation(result, runner: runner, effort: effort),
      let requirement = explanation.run.violation?.requirement
    else { return nil }
    var story = explanation.story(with: try explanation.picture(in: suite))
    (story.again, story.sizes, story.nodeCount, story.maxLines) = (nil, nil, 0, lines)
    story.spareLines = 1
    return (
      story.lines(columns: columns).map(\.text).reversed().drop(while: \.isEmpty).reversed(), requirement
    )
  }
}
