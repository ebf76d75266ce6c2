import Diagnosis
import Runner
import TerminalOutput

/// What goes round and round while a checker waits for its deadline.
struct RepeatedRound {
  let stop: EarlyStop
  let facts: RunFacts

  private static let maxSteps: Int = 6

  func lines(columns: Int, atMost limit: Int) -> [StoryLine] {
    let deadline = stop.deadlineMilliseconds
    let own = stop.round.filter { repetition in
      let hasRepeated = repetition.count > repetition.nodes.count
      return hasRepeated && !repetition.nodes.allSatisfy(facts.isGiven) && repetition.trigger != .request
    }
    // Idle ticks say nothing, and neither do the answers of provided nodes.
    let telling = own.filter { step in
      guard step.sends.isEmpty else { return true }
      let isAnsweredElsewhere = own.contains {
        $0.label == step.label && !$0.sends.isEmpty && $0.nodes.isDisjoint(with: step.nodes)
      }
      return step.trigger == .message && facts.givenNodes == nil
        && (step.nodes.contains(facts.blamedNodes?.first ?? 0) || isAnsweredElsewhere)
    }
    let steps = (telling.isEmpty ? own : telling).grouped { "\($0.trigger) \($0.label) \($0.sends)" }.map(
      Self.text)
    guard !steps.isEmpty else {
      guard stop.round.allSatisfy({ $0.sends.isEmpty || $0.nodes.allSatisfy(facts.isGiven) }) else {
        return []
      }
      return [
        .row("Your nodes do nothing more until the deadline at \(deadline) ms.", nil, columns: columns, .bold)
      ]
    }
    let rest: [Text] = steps.count > Self.maxSteps ? ["… and \(steps.count - Self.maxSteps) more"] : []
    return [.row("This repeats until the deadline:", nil, columns: columns, .bold)]
      + StoryLine.wrapped(
        "  " + (steps.prefix(Self.maxSteps) + rest).joined(by: "; "), columns: columns, indent: "  ",
        atMost: limit - 1)
  }

  private static func text(of alike: [EarlyStop.Repetition]) -> Text {
    func names(_ nodes: [Int]) -> String { Set(nodes).sorted().map { "n\($0)" }.joined(separator: ", ") }
    let input: Text = alike[0].trigger == .timer ? "timer \(alike[0].label)" : Text(verbatim: alike[0].label)
    let handler: Text = "\(input) on \(names(alike.flatMap(\.nodes)))"
    let sends = alike[0].sends.joined(separator: ", ")
    return sends.isEmpty
      ? "\(handler) → sends nothing" : "\(handler) → \(sends) to \(names(alike.flatMap(\.receivers)))"
  }
}
