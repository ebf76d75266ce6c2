import LabKit
import Runner
import Workloads

/// Delays each correct primary's proposal until its backups have left the view, so that the first primary leads again.
///
/// Timeouts double and delays are bounded, so this works only with four replicas. The last of them is faulty.
struct PrimaryRotation {
  static let clusterSize: Int = 4

  private let trial: Trial
  private let run: PBFTRun
  private var group: ReplicaGroup { run.messages.group }

  /// A run with this script.
  static func run(_ trial: Trial) -> PBFTRun {
    let run = PBFTRun(
      trial, .viewChange, faulty: [clusterSize], tricks: [], workload: .singleRequest,
      handsOver: Swarm(trial).shapeHas("hand-over", oneIn: 4))
    run.isNetworkFast = false
    run.script = { try PrimaryRotation(trial: trial, run: $0).play() }
    return run
  }

  /// Runs the script as far as the replicas follow it.
  private func play() throws {
    var random = trial.stream(for: "rotation")
    // If the timers fire at different times, some replicas join a view change without doubling their timeout.
    for replica in run.nodes.correct {
      trial.delay([(group.size + 1, replica.number)], milliseconds: random.next(in: 1...60))
    }
    var inboundDelay = random.element(of: [150, 700])
    for view in 0..<Self.clusterSize - 1 {
      try stall(view, delayingNextPrimaryBy: inboundDelay)
      guard hasReached(view + 1) else { break }
      // The time so far is the first timeout. Later primaries must still start their view before twice that.
      if view == 0 { inboundDelay = min(ByzantineBounds.maxDelayMilliseconds, trial.nowMilliseconds * 3 / 2) }
      run.adversary.ask(forView: view + 1)
    }
  }

  /// A primary that learns late of its view has less of the backups' deadline left.
  private func stall(_ view: Int, delayingNextPrimaryBy inboundDelay: Int) throws {
    let (primary, next) = (group.primary(of: view).number, group.primary(of: view + 1).number)
    let correct = run.nodes.correct.map(\.number)
    let limit = 5 * ByzantineBounds.timeoutMilliseconds.upperBound
    trial.delay(
      correct.filter { $0 != primary }.map { (primary, $0) },
      milliseconds: ByzantineBounds.maxDelayMilliseconds)
    try run.serve(milliseconds: limit) {
      hasReached(view + 1) || run.messages.proposed.contains { $0.view == view }
    }
    trial.setAllLinks(LinkProfile())
    trial.delay(correct.filter { $0 != next }.map { ($0, next) }, milliseconds: inboundDelay)
    try run.serve(milliseconds: limit) { hasReached(view + 1) }
  }

  private func hasReached(_ view: Int) -> Bool { run.messages.requestedViews.values.contains { $0 >= view } }
}
