import Checkers

/// Timers that stopped, or that never get to fire.
extension RunEnd {
  /// What became of one timer of one node.
  private struct TimerHistory {
    enum End { case pending, fired, cancelled, crashed }

    let node: Int
    let name: String
    let delay: Int
    var end: End = .pending
    /// The handler that last set it, or that ended it.
    var event: Int
    /// How often in a row it was set while it was pending, and the first of those events.
    var postponements: (count: Int, since: Int)
  }

  private static let maxTestedTimers: Int = 3

  /// A timer that stopped permanently, if keeping it running prevents the failure.
  func stoppedTimer(testingWith experiments: Experiments) -> Note? {
    // Another timer firing changes the schedule, which alone prevents most other failures.
    guard isStuck else { return nil }
    let stopped = runningNodes.flatMap(timers).filter { timer in
      // A node ends the timers of a role that it leaves, and has others instead.
      let mayBeOfRole = timer.end == .cancelled || timer.end == .crashed && picture.facts.explainer.needsTimer
      return timer.end != .pending && isLongAgo(picture.events[timer.event])
        && picture.facts.earlyStop?.repeats(timer: timer.name, on: timer.node) != true
        && (!mayBeOfRole || states[timer.node]?.timers.isEmpty == true)
    }
    // Timers of single requests differ only in their numbers.
    let distinct = stopped.grouped { "\($0.node) \($0.name.filter { !$0.isNumber })" }.map { $0[0] }
    let proven = distinct.prefix(Self.maxTestedTimers).first { timer in
      let start = max(calmMicroseconds, picture.events[timer.event].timeMicroseconds)
      return experiments.prevents(
        .keepTimer(
          node: timer.node, timer: timer.name, delayMicroseconds: timer.delay, afterMicroseconds: start))
    }
    guard let timer = proven else { return nil }
    let (node, name, time) = (timer.node, timer.name, picture.events[timer.event].milliseconds)
    var text: Text =
      switch timer.end {
      case .fired, .pending: "n\(node)'s timer \(name) fired at \(time) ms and was never set again"
      case .cancelled: "n\(node)'s timer \(name) was cancelled at \(time) ms and never set again"
      case .crashed: "n\(node)'s timer \(name) was not set again after the restart at \(time) ms"
      }
    let others = distinct.filter { $0.name == name && $0.end == timer.end && $0.node != node }.map(\.node)
    if !others.isEmpty { text += " (also on \(names(others)))" }
    text += ". " + "The run passes if that timer keeps running."
    // A cancellation may be right. But the handler that leaves a node without any timer is not.
    guard states[node]?.timers.isEmpty == true, let last = timers(of: node).first?.event else {
      let isWrong = timer.end == .crashed || !others.isEmpty
      return Note(.stoppedTimer, text, events: [timer.event], wrongStep: isWrong ? timer.event : nil).tested
    }
    if last != timer.event {
      text +=
        " "
        + "Since its handler at \(picture.events[last].milliseconds) ms, n\(node) has had no timer at all."
    }
    return Note(.stoppedTimer, text, events: [last, timer.event], wrongStep: last).tested
  }

  var postponedTimer: Note? {
    guard picture.facts.kind == .progress else { return nil }
    let postponed = runningNodes.filter(suspects.contains).flatMap(timers).first { timer in
      let span = microseconds - picture.events[timer.postponements.since].timeMicroseconds
      return timer.end == .pending && timer.postponements.count > 2 && span / 2 > timer.delay
    }
    return postponed.map { timer in
      let since = picture.events[timer.postponements.since].milliseconds
      let text: Text =
        "n\(timer.node)'s timer \(timer.name) has not fired since \(since) ms: it was set again \(timer.postponements.count) times"
      return Note(.postponedTimer, text, events: [timer.event])
    }
  }

  /// The suspects first.
  private var runningNodes: [Int] {
    (suspects + nodes.filter { !suspects.contains($0) }).filter { states[$0]?.isUp == true }
  }

  /// A node's timers, the most recently changed first.
  private func timers(of node: Int) -> [TimerHistory] {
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
          node: node, name: name, delay: effect.delayMicroseconds ?? 0, event: event.id,
          postponements: pending.map { ($0.count + 1, $0.since) } ?? (0, event.id))
      }
    }
    return timers.values.sorted { ($1.event, $0.name) < ($0.event, $1.name) }
  }
}
