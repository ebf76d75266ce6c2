import Builds
import Curriculum
import Diagnosis
import Languages
import Runner
import Shrinking
import TerminalOutput
import WeekDiagrams

extension Verifier {
  /// Shrinks the first failing run of each planted bug, and prints how far.
  package func verifyShrinking(_ suite: Suite, _ base: UInt64) throws {
    Screen.say(
      "\(Screen.pad(verbatim: "mutant", 34)) by              events           since a fault    drawn  nodes  faults     requests   time   what broke"
    )
    var shares: [Share] = []
    try PatchBench.forEach(mutants(of: suite), of: suite) { mutant, course in
      guard let patch = mutant.patch else { return .unshrunk("is not a mutant") }
      let program = try WeekBuild(suite, in: course).build()
      let runner = SuiteRunner(program: program, baseSeed: base)
      let scenarios = try ordered(scenarios(for: patch, suite), for: patch)
      guard let caught = try firstCatch(scenarios, of: suite, runner)?.result else {
        return .unshrunk("survives")
      }
      guard let seed = caught.failingSeed else {
        return .unshrunk(
          "\(Screen.pad(verbatim: caught.scenario.id, 15)) fails on the total over all seeds: no single run to "
            + "shrink")
      }
      return try shrink(caught, seed, runner, suite)
    } tell: { (mutant, found: Result) in
      let name = Screen.pad(verbatim: mutant.name, 34)
      switch found {
      case .unshrunk(let reason): Screen.say("\(name) \(reason)")
      case .shrunk(let share):
        shares.append(share)
        Screen.say("\(name) \(share.columns)")
      }
    }
    Screen.say()
    sayMedian("all", shares)
    sayMedian("runs with a fault", shares.filter { $0.run.after.eventsSinceFault > 0 })
    // What is demanded after certain faults is broken only in a run that has them, and waits for so long.
    sayMedian("invariant violations", shares.filter(\.run.result.isUnconditional))
  }

  private func shrink(_ caught: ScenarioResult, _ seed: UInt64, _ runner: SuiteRunner, _ suite: Suite) throws
    -> Result
  {
    let scenario = caught.scenario
    let started = ContinuousClock.now
    guard let run = Shrinker(runner, scenario, seed: seed, effort: .standard).shrink() else {
      return .unshrunk("\(Screen.pad(verbatim: scenario.id, 15)) \(caught.outcome.words.english): not shrunk")
    }
    let milliseconds = Int((ContinuousClock.now - started) / .milliseconds(1))
    let facts = RunFacts(
      suite: suite, scenario: scenario, seed: seed, alterations: run.alterations, result: run.result)
    let picture = try RunPicture(trace: run.result.trace, about: facts)
    let drawn = (picture.beginsWithDecisive ? picture.violation.decisive : picture.events.map(\.id)).count
    return .shrunk(Share(scenario: scenario.id, run: run, drawn: drawn, milliseconds: milliseconds))
  }

  private enum Result: Sendable {
    case shrunk(Share)
    case unshrunk(_ reason: String)
  }

  private struct Share: Sendable {
    let scenario: String
    let run: ShrunkRun
    /// How many events its page shows at first.
    let drawn: Int
    let milliseconds: Int

    var columns: String {
      [
        Screen.pad(verbatim: scenario, 15), change(\.events, 16), change(\.eventsSinceFault, 16),
        Screen.pad(verbatim: "\(drawn)", 6), change(\.nodes, 6), change(\.faults, 10), change(\.requests, 10),
        Screen.pad(verbatim: Screen.seconds(milliseconds), 6), run.result.property ?? "",
      ].joined(separator: " ")
    }

    private func change(_ size: KeyPath<RunSize, Int>, _ width: Int) -> String {
      Screen.pad(verbatim: "\(run.before[keyPath: size]) → \(run.after[keyPath: size])", width)
    }
  }

  private func sayMedian(_ name: String, _ shares: [Share]) {
    guard !shares.isEmpty else { return }
    func median(_ values: [Int]) -> Int { values.sorted()[(values.count - 1) / 2] }
    let sizes = shares.map(\.run.after.events).sorted()
    Screen.say(
      "median of \(name), \(shares.count): \(median(shares.map(\.run.before.events))) events → "
        + "\(median(sizes)) (90th percentile \(sizes[(sizes.count - 1) * 9 / 10])), "
        + "\(median(shares.map(\.run.after.eventsSinceFault))) since the first fault, "
        + "\(median(shares.map(\.drawn))) in the initial diagram, in "
        + "\(Screen.seconds(median(shares.map(\.milliseconds))))"
    )
  }
}
