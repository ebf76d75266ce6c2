import LabKit

extension Trial {
  /// Calls `reaction` whenever the watch hits: the handler has returned, `statuses` and `observe` have seen its claims,
  /// and none of its effects has taken place. The reaction answers with commands: `applyFirst` and `crash` strike between
  /// two effects; what remains takes place afterwards. It must not let time pass.
  @discardableResult
  public func watch(_ watch: Watch, _ reaction: @escaping (_ hit: WatchHit, _ effect: Int?) throws -> Void)
    -> Int
  {
    reactions.append(reaction)
    hitCounts.append(0)
    command(.watch(reactions.count - 1, watch))
    return reactions.count - 1
  }

  /// Ends a watch. Its count of hits stays.
  public func unwatch(_ watch: Int) { command(.unwatch(watch)) }

  /// How often a watch has hit.
  public func hits(of watch: Int) -> Int { hitCounts[watch] }

  /// In a reaction: lets the first `count` of the effects that remain take place.
  public func applyFirst(_ count: Int) { command(.applyFirst(count: count)) }

  /// Ends the script's watches, and the faults that no nemesis repairs: pauses and wrong clocks.
  public func endScript() throws {
    shrinking.isUnconditional = false
    for watch in reactions.indices { unwatch(watch) }
    plannedCrashes = []
    try pass(milliseconds: 0)
    for node in nodes {
      if isUp[node], !wholeness.isRunning(node) { command(.resume(node: node)) }
      if wholeness.hasWrongClock(node) {
        command(.setClock(node: node, driftPartsPerMillion: 0, wallOffsetMicroseconds: 0))
      }
    }
  }

  func react(to hit: WatchHit) throws {
    isReacting = true
    defer { isReacting = false }
    for match in hit.matches where reactions.indices.contains(match.watch) {
      hitCounts[match.watch] += 1
      try reactions[match.watch](hit, match.effect)
    }
  }
}
