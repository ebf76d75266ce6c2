import LabKit
import Runner

extension Trial {
  /// Boots all nodes. No smaller run does without that.
  package func start() throws {
    try always {
      boot(nodes)
      try advance(milliseconds: 1)
    }
  }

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

  /// Crashes a node in each of its next handlers that write, after some of their effects, and restarts it at once. Returns
  /// the watch, which `unwatch` ends.
  package func restartInWrites(_ node: Int, count: Int) -> Int {
    watch(Watch(.persisted, on: node, maximumHits: count)) { [unowned self] hit, _ in
      // Most mistakes in the order of effects show if only the last write is missing.
      let lastWrite = hit.effects.lastIndex(where: \.isWrite) ?? 0
      let anyCount = choices.next(in: 0...hit.effects.count)
      applyFirst(choices.chance(partsPerMillion: 400_000) ? lastWrite : anyCount)
      crash(node)
      boot(node)
    }
  }
}

extension WatchHit {
  /// For a strike: right after the handler's first write, or before all its effects if it writes nothing.
  package var afterFirstWrite: ClosedRange<Int> {
    let count = effects.firstIndex(where: \.isWrite).map { $0 + 1 } ?? 0
    return count...count
  }
}

extension EffectKind {
  fileprivate var isWrite: Bool { if case .persist = self { true } else { false } }

  fileprivate var outlivesNode: Bool {
    switch self {
    case .send, .persist, .reply, .output: true
    case .setTimer, .cancelTimer: false
    }
  }
}
