import Checkers

/// Timers that stopped, or that never get to fire.
extension RunEnd {
  /// What became of one timer of one node.
  private struct TimerHistory {
    enum End { case pending, fired, cancelled, crashed }

    var end: End = .pending
    var event: Int = 0
    var delay: Int = 0
    var isSetAtStart: Bool = false
    /// How often in a row it was set while it was pending, and the first of those events.
    var postponements: (count: Int, since: Int) = (0, 0)
  }

  var stoppedTimers: [Finding] {
    let all = (suspects + nodes.filter { !suspects.contains($0) }).filter { states[$0]?.isUp == true }
      .flatMap { node in
        timers(of: node).sorted { ($1.value.event, $0.key) < ($0.value.event, $1.key) }
          .map { (node: node, name: $0, history: $1, weight: weight(of: $1, on: node)) }
      }
    // Timers of single requests differ only in their numbers.
    let groups = all.filter { $0.weight > 0 }.sorted { $0.weight > $1.weight }
      .grouped { "\($0.name.filter { !$0.isNumber }) \($0.history.end)" }
    return groups.prefix(2).map { group in
      let (node, name, history, weight) = group[0]
      let time = picture.events[history.event].milliseconds
      let since = picture.events[history.postponements.since].milliseconds
      var text: Text =
        switch history.end {
        case .fired: "n\(node)'s timer \(name) fired at \(time) ms and was never set again"
        case .cancelled: "n\(node)'s timer \(name) was cancelled at \(time) ms and never set again"
        case .crashed: "n\(node)'s timer \(name) was not set again after the restart at \(time) ms"
        case .pending:
          "n\(node)'s timer \(name) has not fired since \(since) ms: it was set again \(history.postponements.count) times"
        }
      let others = Set(group.map(\.node)).subtracting([node])
      if !others.isEmpty { text += " (also on \(names(Array(others))))" }
      return Finding(text: text, weight: weight, events: [history.event])
    }
  }

  private func weight(of timer: TimerHistory, on node: Int) -> Int {
    let waits = picture.facts.kind == .progress && suspects.contains(node)
    guard timer.end != .pending else {
      let span = microseconds - picture.events[timer.postponements.since].timeMicroseconds
      // A follower's election timer is meant to be postponed.
      return waits && picture.roles.isEmpty && timer.postponements.count > 2 && span / 2 > timer.delay
        ? 55 : 0
    }
    guard isLongAgo(picture.events[timer.event]) else { return 0 }
    let isSilent = states[node]?.timers.isEmpty == true
    // Each role has its own timers.
    guard picture.roles.isEmpty || isSilent || timer.end == .fired else { return 0 }
    if timer.isSetAtStart, timer.end != .cancelled { return isStuck ? 88 : 60 }
    guard waits || isStuck && timer.end == .crashed else { return 0 }
    return (timer.end == .cancelled ? 25 : 45) + (isSilent ? 15 : 0)
  }

  private func timers(of node: Int) -> [String: TimerHistory] {
    var timers: [String: TimerHistory] = [:]
    for event in handlers where event.node == node {
      func finish(_ name: String, _ end: TimerHistory.End) {
        guard timers[name]?.end == .pending else { return }
        timers[name]?.end = end
        timers[name]?.event = event.id
      }
      if event.kind == .start { for name in timers.keys { finish(name, .crashed) } }
      if event.kind == .timer, let name = event.label { finish(name, .fired) }
      for effect in event.effects {
        guard let name = effect.label else { continue }
        if effect.kind == .cancelTimer { finish(name, .cancelled) }
        guard effect.kind == .setTimer else { continue }
        let pending = timers[name].flatMap { $0.end == .pending ? $0.postponements : nil }
        timers[name] = TimerHistory(
          event: event.id, delay: effect.delayMicroseconds ?? 0,
          isSetAtStart: event.boot == 1 || timers[name]?.isSetAtStart == true,
          postponements: pending.map { ($0.count + 1, $0.since) } ?? (0, event.id))
      }
    }
    return timers
  }
}
