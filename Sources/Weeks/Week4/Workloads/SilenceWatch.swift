import LabKit
import Localization
import Runner
import Workloads

/// A run in which some instances have machines of their own, and others share one: those beat often, and these seldom.
final class SilenceWatch {
  let clients: HealingClients
  /// The instances with frequent heartbeats, and the others.
  let quick: [Int]
  let slow: [Int]
  /// When the supervisor had had its time to learn.
  private(set) var start = 0
  private let trial: Trial
  /// When those who share a machine have their next turn, in milliseconds.
  private var turns: [Int: Int] = [:]

  init(_ clients: HealingClients) {
    self.clients = clients
    trial = clients.trial
    let instances = trial.choices.shuffled(HealingClients.instances)
    let count = trial.choices.next(in: 1...2)
    (slow, quick) = (Array(instances.prefix(count)), Array(instances.dropFirst(count)))
  }

  /// Lets the supervisor learn, and then lets another minute pass without crashes.
  func liveAMinute() throws {
    for node in slow {
      trial.command(.pause(node: node))
      turns[node] = trial.choices.next(in: 0...HealingBounds.turnMilliseconds.upperBound)
    }
    try live(seconds: HealingBounds.learningSeconds)
    start = trial.nowMicroseconds
    try live(seconds: 60)
  }

  /// Requires that hardly any instance is suspected in that minute.
  func requireFewFalseSuspicions() throws {
    try liveAMinute()
    try clients.checker.requireFewFalseSuspicions(since: start, slow: slow)
  }

  /// Lets time pass. An instance that shares a machine is paused except for its turns.
  private func live(seconds: Int) throws {
    let end = trial.nowMilliseconds + seconds * 1_000
    while let (node, time) = turns.min(by: { ($0.value, $0.key) < ($1.value, $1.key) }), time < end {
      try trial.advance(milliseconds: max(0, time - trial.nowMilliseconds))
      trial.command(.resume(node: node))
      try trial.advance(milliseconds: 10)
      trial.command(.pause(node: node))
      turns[node] = time + trial.choices.next(in: HealingBounds.turnMilliseconds)
    }
    try trial.advance(milliseconds: max(0, end - trial.nowMilliseconds))
  }
}
