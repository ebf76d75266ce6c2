import LabKit
import Runner
import Workloads

/// Crashes nodes in the handlers that change some fields of their status.
final class StatusCrashes {
  /// When in the handler its node crashes.
  enum Moment {
    /// Before, between or after the effects.
    case anywhere
    /// Other nodes learn of the change, but a later write is lost.
    case afterLastSend
    case afterEverything
  }

  /// The trial keeps this object, through its watches, because a node that is just starting can still hit one after `end`.
  private unowned let trial: Trial
  private var watches: [Int] = []
  private var latest: (node: Int, microseconds: Int)?

  /// - Parameter node: The only node that crashes. Nil for any.
  init(
    _ trial: Trial, of node: Int? = nil, whenChanged fields: [RaftStatus.Field], partsPerMillion: Int,
    at moments: [Moment] = [.anywhere, .afterLastSend]
  ) {
    self.trial = trial
    watches = fields.map { field in
      let change = StatusCondition(field: field.rawValue, .changed)
      return trial.watch(Watch(.statusChanged, on: node, where: [change], maximumHits: 100_000)) {
        [self] hit, _ in
        // One handler may change several of the fields.
        let hasCrashed = latest?.node == hit.node && latest?.microseconds == self.trial.nowMicroseconds
        if !hasCrashed, self.trial.choices.chance(partsPerMillion: partsPerMillion) {
          crash(in: hit, at: moments)
        }
      }
    }
  }

  /// Ends the crashes. The run has tested nothing if there was none.
  func end() throws {
    for watch in watches { trial.unwatch(watch) }
    guard latest != nil else { throw NotExercised("no node crashed in the middle of a handler") }
  }

  private func crash(in hit: WatchHit, at moments: [Moment]) {
    latest = (hit.node, trial.nowMicroseconds)
    switch trial.choices.element(of: moments) {
    case .anywhere: trial.applyFirst(trial.choices.next(in: 0...hit.effects.count))
    case .afterLastSend:
      trial.applyFirst(1 + (hit.effects.lastIndex { if case .send = $0 { true } else { false } } ?? -1))
    case .afterEverything: trial.applyFirst(hit.effects.count)
    }
    trial.crash(hit.node)
  }
}
