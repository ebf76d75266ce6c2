import Curriculum
import ModelChecker
import Runner
import TerminalOutput

/// What `lab explore` prints, apart from a failure's screen.
enum ExploreScreen {
  /// "1,234,567"
  static func grouped(_ number: Int) -> String {
    number < 1_000 ? "\(number)" : grouped(number / 1_000) + "," + String(1_000 + number % 1_000).dropFirst()
  }

  /// The plan, with its bounds as the options that change them.
  static func lines(before plan: SearchPlan, in stage: Stage) -> [Text] {
    let adjustable = SearchBound.allCases.filter { stage.exploration?.adjustableBounds.contains($0) == true }
    let bounds = adjustable.map { "--\($0.rawValue) \(plan.search.bounds[$0] ?? 0)" }.joined(separator: " ")
    let nodes = plan.members + (stage.exploration?.spareNodes ?? 0)
    return [
      "\n\(stage.id) \(plan.name): \(plan.title)",
      Screen.wrapped(nodes == 1 ? "  bounds: \(bounds)" : "  bounds: \(nodes) nodes, \(bounds)"),
    ]
  }

  static func lines(of result: PlanResult, on stream: Screen.Stream) -> [Text] {
    let (states, time) = (grouped(result.states), Screen.seconds(result.milliseconds))
    let line: Text =
      switch result.outcome {
      case .violated:
        "✘ violated at step \(result.counterexample?.steps ?? 0), after \(states) states in \(time)"
      case .complete: "✔ complete within these bounds: \(states) states in \(time)"
      case .stopped:
        "? stopped after \(states) states in \(time), with no violation up to depth \(result.depth)"
      case .notExercised: "? not exercised: \(states) states in \(time)"
      }
    let colour: Screen.Colour =
      result.outcome == .complete ? .green : result.outcome == .violated ? .red : .yellow
    return [Screen.paint(Screen.wrapped("  " + line, on: stream), colour, on: stream)]
      + [result.reason].compactMap { $0.map { Screen.wrapped("    " + Screen.harmless($0), on: stream) } }
  }

  static func conclusion(of report: ExploreReport) -> Text {
    if report.results.last?.counterexample?.run.outcome == .notImplemented {
      return "Next: write it, then type: lab test"
    }
    if let failure = report.failure { return "Next: lab replay \(failure) shows the failing run." }
    guard report.outcome == .complete else {
      return "No violation was found, but not every plan is complete. See: lab read explore"
    }
    return """
      No run within these bounds breaks a safety rule. That does not prove the code correct:
      longer runs, liveness and other random numbers were not explored. See: lab read explore
      """
  }
}
