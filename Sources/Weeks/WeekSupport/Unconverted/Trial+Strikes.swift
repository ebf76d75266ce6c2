import LabKit
import Runner
import Workloads

extension Trial {
  /// Lets a node fall in the midst of a handler that asks for such an effect: after any number of its effects, or after one
  /// of `counts`. `peer` is whom it sends to or hears from, if not anybody. Returns the watch, which `unwatch` ends.
  package func strike(
    _ node: Int, at event: Watch.Event = .persisted, to peer: Int? = nil, occurrence: Int,
    after counts: @escaping (_ hit: WatchHit, _ effect: Int?) -> ClosedRange<Int> = { hit, _ in
      0...hit.effects.count
    }
  ) -> Int {
    watch(Watch(event, on: node, peer: peer, occurrence: occurrence)) { [unowned self] hit, effect in
      applyFirst(choices.next(in: counts(hit, effect)))
      crash(hit.node)
    }
  }

  /// Lets a node fall where it has said or written something and has more to write: before the last write of the first such
  /// handler. A strike at random seldom finds that place. Returns the watch, which `unwatch` ends.
  package func strikeHalfway(_ node: Int) -> Int { strikeHalfway(node, restarts: false) }

  /// With `restarts`, the node restarts at once, so that its next such handlers are interrupted too.
  package func strikeHalfway(_ node: Int, restarts: Bool) -> Int {
    watch(Watch(.persisted, on: node, maximumHits: 50)) { [unowned self] hit, _ in
      guard let write = hit.effects.lastIndex(where: \.isWrite),
        hit.effects[..<write].contains(where: \.outlivesNode)
      else { return }
      applyFirst(write)
      crash(hit.node)
      if restarts { boot(hit.node) }
    }
  }
}

extension EffectKind {
  fileprivate var outlivesNode: Bool {
    switch self {
    case .send, .persist, .reply, .output: true
    case .setTimer, .cancelTimer: false
    }
  }
}

extension Trial {
  /// Cancels the planned crashes, and restarts the nodes that are down.
  package func endCrashes(planned strikes: [Int]) throws {
    for strike in strikes { unwatch(strike) }
    try endCrashes()
  }

  /// Heals the network, then lets `restart` bring the nodes back.
  package func endFaults(restart: () throws -> Void) rethrows {
    healNetwork()
    try restart()
  }
}
