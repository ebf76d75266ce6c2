import LabKit
import Runner

/// Crashes in the middle of a handler. Each function returns its watch, and the end of the faults cancels those not yet hit.
extension Trial {
  /// How many of a handler's effects may take place before its node crashes. `effect` is the one that the watch matched.
  package typealias EffectCounts = (_ hit: WatchHit, _ effect: Int?) -> ClosedRange<Int>

  /// Crashes a node in the handler with the n-th occurrence of an event, by default after any number of its effects.
  ///
  /// - Parameter peer: The node that the handler sends to or hears from; nil for any.
  @discardableResult
  package func planCrash(
    of node: Int, at event: Watch.Event = .persisted, peer: Int? = nil, occurrence: Int = 1,
    after counts: @escaping EffectCounts = { hit, _ in 0...hit.effects.count }
  ) -> Int {
    planned(crash(on: Watch(event, on: node, peer: peer, occurrence: occurrence), after: counts))
  }

  /// Crashes a node at one of its next events of a random kind.
  package func planCrash(
    of node: Int, withinNext count: Int, of events: [Watch.Event] = [.persisted, .sent, .replied]
  ) {
    planCrash(of: node, at: choices.element(of: events), occurrence: choices.next(in: 1...count))
  }

  /// Crashes a node in its next handler with an event, right after that handler's first write.
  package func planCrashAfterFirstWrite(of node: Int, at event: Watch.Event) {
    planCrash(of: node, at: event) { hit, _ in hit.afterFirstWrite }
  }

  /// Crashes a node before a handler's last write, if an earlier effect of that handler outlives the crash. Random crashes
  /// seldom hit that point.
  ///
  /// - Parameter restarts: Whether the node restarts at once, so that its next such handlers are interrupted too.
  @discardableResult
  package func planCrashBeforeLastWrite(of node: Int, restarts: Bool = false) -> Int {
    planned(
      watch(Watch(.persisted, on: node, maximumHits: 50)) { [unowned self] hit, _ in
        guard let write = hit.effects.lastIndex(where: \.isWrite),
          hit.effects[..<write].contains(where: \.outlivesNode)
        else { return }
        applyFirst(write)
        crash(node)
        if restarts { boot(node) }
      })
  }

  /// Crashes a node in each of its next handlers that write, after some of their effects, and restarts it at once.
  package func restartInWrites(_ node: Int, count: Int) -> Int {
    planned(
      watch(Watch(.persisted, on: node, maximumHits: count)) { [unowned self] hit, _ in
        // Most mistakes in the order of effects show if only the last write is missing.
        let lastWrite = hit.effects.lastIndex(where: \.isWrite) ?? 0
        let anyCount = choices.next(in: 0...hit.effects.count)
        applyFirst(choices.chance(partsPerMillion: 400_000) ? lastWrite : anyCount)
        crash(node)
        boot(node)
      })
  }

  /// Cancels the planned crashes that have not happened.
  package func cancelPlannedCrashes() {
    for watch in plannedCrashes { unwatch(watch) }
    plannedCrashes = []
  }

  /// A crash that only its caller cancels.
  func crash(on trigger: Watch, after counts: @escaping EffectCounts = { hit, _ in 0...hit.effects.count })
    -> Int
  {
    watch(trigger) { [unowned self] hit, effect in
      applyFirst(choices.next(in: counts(hit, effect)))
      crash(hit.node)
    }
  }

  private func planned(_ watch: Int) -> Int {
    plannedCrashes.append(watch)
    return watch
  }
}

extension WatchHit {
  /// The effects up to the handler's first write; none if it writes nothing.
  package var afterFirstWrite: ClosedRange<Int> {
    let count = effects.firstIndex(where: \.isWrite).map { $0 + 1 } ?? 0
    return count...count
  }
}

extension EffectKind {
  /// Whether it persists a value.
  package var isWrite: Bool { if case .persist = self { true } else { false } }

  fileprivate var outlivesNode: Bool {
    switch self {
    case .send, .persist, .reply, .output: true
    case .setTimer, .cancelTimer: false
    }
  }
}
