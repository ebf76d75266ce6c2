import Builds
import Curriculum
import LabKit
import Languages
import Runner
import StudentCommands
import TerminalOutput
import Verification

extension Verifier {
  private static let huntsPerStage: Int = 3

  /// Plants three bugs per design and core stage as `lab hunt` does. Each must fail in a new run, which passes without it.
  package func verifyHunts(_ suite: Suite, _ base: UInt64) throws {
    let stages = try suite.selection(scenarioNames).map(\.stage).filter { !$0.isBonus }
    var isComplete = true
    let programs = try designs(of: suite).map { CourseProgram(design: $0) }
    try PatchBench.forEach(programs, of: suite) { _, course in
      let builder = try MutantBuilder(suite, in: course, isSandboxed: false)
      let mutations = try builder.mutations()
      return try stages.map {
        try Self.hunts(in: $0, mutations, builder, seed: Mixing.combine(base, stableHash($0.id)))
      }
    } tell: { program, results in
      for (stage, result) in zip(stages, results) {
        isComplete = isComplete && result.isComplete
        Screen.say(verbatim: "\(result.isComplete ? "✔" : "✘") \(program.name) \(stage.id): \(result.report)")
      }
    }
    if !isComplete { throw VerificationFailure() }
  }

  private static func hunts(in stage: Stage, _ mutations: [Mutation], _ builder: MutantBuilder, seed: UInt64)
    throws
    -> (isComplete: Bool, report: String)
  {
    let sample = StageSample(stage, of: builder.suite, runner: try builder.runner(with: nil), seed: seed)
    guard sample.hasNodes else { return (true, "has no short runs of the student's nodes") }
    var search = BugSearch(mutations, with: builder, on: sample, seed: seed)
    var bugs: [PlantedBug] = []
    for _ in 0..<huntsPerStage {
      guard let (bug, runner) = try search.next(upTo: search.tries + Hunt.maxTries) else { break }
      let again = runner.replay(bug.run.scenario, seed: bug.run.seed, recorded: .failed)
      if again.violation?.requirement.id == bug.requirements.first?.id { bugs.append(bug) }
    }
    let original = try builder.runner(with: nil)
    bugs.removeAll {
      original.replay($0.run.scenario, seed: $0.run.seed, recorded: .passed).outcome != .passed
    }
    let lines = bugs.map { "\n    \($0.run.scenario.id)\t\($0.requirements[0].id)\t\($0.mutation.key)" }
    return (bugs.count == huntsPerStage, "\(bugs.count) hunts in \(search.tries) tries" + lines.joined())
  }
}
