import Builds
import Checkers
import CourseFolder
import Curriculum
import Diagnosis
import Foundation
import Grader
import LabKit
import Languages
import Localization
import Runner
import SharedRecords
import Submissions

/// Finds three questions about one submission. It changes, builds and runs the code only in the sandbox.
package struct Interviewer {
  /// How many questions a sheet has.
  package static let questionCount: Int = 3
  /// How many changes are built for a sheet, at most.
  private static let maxTries: Int = 12
  /// After so many changes that do no harm, a question takes a reversed condition, which usually does.
  private static let subtleTries: Int = 3
  private static let maxStages: Int = 3
  private static let maxOwnFailureSeeds: Int = 12

  private let bench: GradingBench
  private let stages: [Stage]
  private let scores: [ScenarioRecord]
  private let seed: UInt64

  /// Creates an interviewer for some stages of a week, with what grading found in them. The seed decides everything else.
  package init(_ suite: Suite, stages ids: [String], scores: [ScenarioRecord], seed: UInt64) throws {
    bench = try Self.bench(for: suite)
    stages = suite.stages.filter { ids.contains($0.id) }
    // The suite has no private scenarios, so this leaves theirs out.
    let known = Set(stages.flatMap(\.scenarios).filter { !$0.isPrivate }.map(\.id))
    (self.scores, self.seed) = (scores.filter { known.contains($0.scenario) }, seed)
  }

  /// Builds without optimisation, because a change is built much sooner and runs only a few seeds.
  package static func bench(for suite: Suite) throws -> GradingBench {
    var bench = try GradingBench.shared(for: suite, isSandboxed: true)
    bench.configuration = .debug
    return bench
  }

  /// The questions about a submission's files.
  package func questions(about sources: [String: Data]) throws -> [Question] {
    let found = try bench.withCourse(of: sources) { course in
      let builder = try MutantBuilder(bench.suite, in: course, isSandboxed: true)
      do { return try aboutPassingCode(builder) ?? aboutOwnFailure(builder) } catch let failure
        as BuildFailure
      {
        return [Question.ownFailure(saying: failure.errors.joined(by: "\n"))]
      }
    }
    var stream = RandomStream(seed: seed)
    // Do not ask for a rule that a failure on the sheet already quotes.
    let rules = bench.suite.requirements.filter { rule in
      rule.stage == stages.first?.id && rule.kind != .budget
        && !found.contains { $0.shown.joined().contains(rule.title.localized) }
    }
    let stated = stream.shuffled(rules.grouped(by: \.title).map { $0[0] }).map(Question.init(about:))
    return Array((found + stated).prefix(Self.questionCount))
  }

  /// Nil if the code passes no short run.
  private func aboutPassingCode(_ builder: MutantBuilder) throws -> [Question]? {
    let passed = Set(scores.filter { $0.outcome == Outcome.passed.rawValue }.map(\.scenario))
    func rank(_ stage: Stage) -> Int {
      stage.isBonus ? 2 : stage.scenarios.allSatisfy { passed.contains($0.id) } ? 0 : 1
    }
    var stream = RandomStream(seed: seed)
    let candidates = stream.shuffled(stages.filter { $0.scenarios.contains { passed.contains($0.id) } })
      .sorted { rank($0) < rank($1) }
    guard !candidates.isEmpty else { return nil }
    let runner = try builder.runner(with: nil)
    var samples: [StageSample] = []
    for stage in candidates.prefix(Self.maxStages) where samples.last?.hasNodes != true {
      samples.append(StageSample(stage, of: builder.suite, only: passed, runner: runner, seed: seed))
    }
    guard let sample = samples.first(where: \.hasNodes) ?? samples.first(where: { !$0.runs.isEmpty }) else {
      return nil
    }
    // Its own seed keeps the handler off the other questions' runs.
    var steps = try Question.nextSteps(
      Self.questionCount, in: stream.element(of: sample.runs).scenario, seed: stream.next(), runner,
      builder.suite)[...]
    let (rule, place) = try aboutChanges(builder, sample)
    return [rule ?? steps.popFirst(), steps.popFirst(), place ?? steps.popFirst()].compactMap(\.self)
  }

  private static func code(in line: String) -> String { line.trimmingCharacters(in: .whitespacesAndNewlines) }

  /// Only lines that the student wrote are changed.
  private func aboutChanges(_ builder: MutantBuilder, _ sample: StageSample) throws -> (
    rule: Question?, place: Question?
  ) {
    let starter = try GradedPackage.starter(of: builder.suite).mapValues {
      Set((SourceText.lines(of: $0) ?? []).map(Self.code))
    }
    let own = try builder.mutations().filter {
      !starter[$0.path, default: []].isSuperset(of: $0.original.map(Self.code))
    }
    // The runs then show the line numbers of the student's own file.
    let mutations = own.map(\.keepingLineNumbers)
    var search = BugSearch(mutations, with: builder, on: sample, seed: seed)
    func find(among isEligible: (Mutation) -> Bool, accepting accepts: (PlantedBug) -> Bool) throws -> (
      bug: PlantedBug, runner: SuiteRunner
    )? {
      let limit = min(Self.maxTries, search.tries + Self.subtleTries)
      return try search.next(upTo: limit, triesAfterBroadBug: 0, among: isEligible, accepting: accepts)
        ?? search.next(
          upTo: Self.maxTries, triesAfterBroadBug: 0, among: { $0.kind == .negate && isEligible($0) },
          accepting: accepts)
    }
    guard let (first, runner) = try find(among: { _ in true }, accepting: { _ in true }) else {
      return (nil, nil)
    }
    let rule = try Question.whichRule(first, runner, builder)
    // Neither question may show the other's answer.
    let second = try find { mutation in
      mutation.original.count == 1
        && (mutation.path != first.mutation.path || abs(mutation.index - first.mutation.index) > 12)
    } accepting: { bug in
      bug.requirements[0].title != first.requirements[0].title
    }
    return (rule, try second.flatMap { try Question.whereToLook($0.bug, $0.runner, builder) })
  }

  private func aboutOwnFailure(_ builder: MutantBuilder) throws -> [Question] {
    let runner = try builder.runner(with: nil)
    let failed = Set(scores.filter { $0.outcome == Outcome.failed.rawValue }.map(\.scenario))
    guard
      let scenario = stages.flatMap(\.scenarios).first(where: {
        failed.contains($0.id) && $0.isShrunk && !$0.isScattered
      })
    else { return scores.lazy.compactMap(\.message).prefix(1).map(Question.ownFailure(saying:)) }
    var failure: Question?
    for number in 0..<Self.maxOwnFailureSeeds where failure == nil {
      failure = try Question.ownFailure(
        in: scenario, seed: scenario.seed(number, base: seed), runner, builder.suite)
    }
    let recorded = scores.first { $0.scenario == scenario.id }?.message.map(Question.ownFailure(saying:))
    return try [failure ?? recorded].compactMap(\.self)
      + Question.nextSteps(1, in: scenario, seed: ~seed, runner, builder.suite)
  }
}
