import LabKit
import Runner

/// A correct node whose messages from or to the other members are all late. The model allows no longer outage.
struct SlowNode {
  private let trial: Trial
  private let links: [(from: Int, to: Int)]
  private let steps: Int

  init(_ trial: Trial, among correct: [NodeID]) {
    var random = trial.stream(for: "slow-node")
    let node = random.element(of: correct).number
    let isInbound = random.chance(percent: 75)
    self.trial = trial
    links = (1...trial.firstMembers).filter { $0 != node }.map { isInbound ? ($0, node) : (node, $0) }
    steps = random.element(of: [1, 25])
  }

  /// Raises the delay to the limit, at once or gradually. Calls `work` with the number of each of the `rounds`.
  func slowDown(rounds: Int, work: (Int) throws -> Void) rethrows {
    let steps = min(steps, rounds)
    for round in 0..<rounds {
      if round < steps {
        trial.delay(links, milliseconds: ByzantineBounds.maxDelayMilliseconds * (round + 1) / steps)
      }
      try work(round)
    }
    trial.note(situation: steps > 1 ? "gradual-slowdown" : "sudden-slowdown")
  }
}

extension Trial {
  /// Gives some links a fixed delay, as one fault.
  func delay(_ links: [(from: Int, to: Int)], milliseconds: Int) {
    guard takesFault(.link) else { return }
    let profile = LinkProfile(delayMicroseconds: 1_000 * milliseconds...1_000 * milliseconds)
    for (from, to) in links { commandAlways(.setLink(from: from, to: to, profile)) }
  }
}
