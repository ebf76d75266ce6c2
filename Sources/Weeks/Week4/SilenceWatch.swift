import LabKit
import Localization
import Runner
import Workloads

/// A run in which some instances have machines of their own, and others share one: those beat often, and these seldom.
final class SilenceWatch {
  let clients: HealingClients
  /// Who beats often, and who seldom.
  let (quick, slow): ([Int], [Int])
  /// When beats reached the supervisor, in microseconds, by instance.
  private(set) var beats: [Int: [Int]] = [:]
  /// When the supervisor had had its time to learn.
  private(set) var start = 0
  private let trial: Trial
  /// When those who share a machine have their next turn, in milliseconds.
  private var turns: [Int: Int] = [:]

  init(_ trial: Trial) {
    self.trial = trial
    clients = HealingClients(trial)
    let instances = trial.choices.shuffled(HealingClients.instances)
    let count = trial.choices.next(in: 1...2)
    (slow, quick) = (Array(instances.prefix(count)), Array(instances.dropFirst(count)))
    let watch = trial.observe
    trial.observe = { [unowned self] time, record in
      try watch?(time, record)
      if case .delivered(HealingClients.supervisor, let node, "beat", _) = record {
        beats[node, default: []].append(time)
      }
    }
  }

  /// Lets a supervisor learn, and then lets another minute pass in which nobody falls. Returns those who were
  /// suspected all the same, once for each time.
  func liveAMinute() throws -> [Int] {
    try trial.start()
    for node in slow {
      trial.command(.pause(node: node))
      turns[node] = trial.choices.next(in: 0...HealingBounds.turnMilliseconds.upperBound)
    }
    try live(seconds: HealingBounds.learningSeconds)
    start = trial.nowMicroseconds
    try live(seconds: 60)
    return clients.suspicions.falselySuspected(since: start)
  }

  /// Lets time pass. Who shares a machine stands still but for its turns.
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

  /// Demands that hardly any of them was suspected.
  func requireTrust(_ suspected: [Int]) throws {
    // A suspicion that never ends counts only once.
    if let node = suspected.first(where: {
      clients.suspicions.suspectedSince($0) ?? .max < start + 20_000_000
    }) {
      throw clients.neverTrusted(node, seconds: 40)
    }
    if suspected.count > HealingBounds.falseSuspicions {
      let worst = Set(suspected).max { (times(suspected, $0), $1) < (times(suspected, $1), $0) } ?? 0
      let habit: Text =
        slow.contains(worst)
        ? seconds(HealingBounds.turnMilliseconds) : "\(HealingBounds.beatMilliseconds) ms"
      throw clients.broken(
        .detectorAccuracy,
        """
        In a minute without crashes, the supervisor suspected n\(worst) \(times(suspected, worst)) times. \
        That instance sends a heartbeat every \(habit), and the supervisor had \
        \(HealingBounds.learningSeconds) s to learn this.
        """,
        worst)
    }
    try trial.measure(
      "false suspicions per minute", suspected.count, .atMost(HealingBounds.falseSuspicions),
      requirement: .detectorAccuracy)
  }

  private func times(_ suspected: [Int], _ node: Int) -> Int { suspected.count { $0 == node } }

  private func seconds(_ range: ClosedRange<Int>) -> Text {
    "\(range.lowerBound / 1_000) to \(range.upperBound / 1_000) s"
  }
}
