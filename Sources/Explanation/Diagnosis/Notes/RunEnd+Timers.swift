import Checkers

/// Timers that stopped.
extension RunEnd {
  /// What became of one timer of one node.
  private struct TimerEnd {
    enum End { case pending, fired, cancelled, crashed }

    let node: Int
    let name: String
    let delay: Int
    var end: End = .pending
    /// The handler that last set it, or that ended it.
    var event: Int
  }

  private static let maxTestedTimers: Int = 3
  private static let minMissedFirings: Int = 3

  /// A timer that stopped permanently, if keeping it running prevents the failure.
  func stoppedTimer(testingWith experiments: Experiments) -> (text: Text, event: Int)? {
    // Another timer firing changes the schedule, which alone prevents most other failures.
    guard isStuck, !picture.facts.isFoundInTrace,
      picture.facts.kind == .safety || picture.facts.kind == .progress
    else { return nil }
    let stopped = runningNodes.flatMap(timers).filter { timer in
      // A node ends the timers of a role that it leaves, and has others instead.
      let mayBeOfRole = timer.end == .cancelled || timer.end == .crashed && picture.facts.explainer.needsTimer
      return timer.end != .pending && isLongAgo(picture.events[timer.event])
        && picture.facts.earlyStop?.repeats(timer: timer.name, on: timer.node) != true
        && !isReplaced(timer) && (!mayBeOfRole || states[timer.node]?.timers.isEmpty == true)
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
    text += ". " + "lab repeated the run with that timer kept running, and this failure did not occur."
    return (text, timer.event)
  }

  /// A timer of a stuck node that cannot fire, because each time it is reset before its delay has passed.
  func postponedTimer() -> (text: Text, event: Int)? {
    // An election timer is meant to be reset like that.
    guard isStuck, picture.facts.kind == .progress, !picture.facts.explainer.needsTimer else { return nil }
    for node in suspects where states[node]?.isUp == true {
      let own = handlers.filter { $0.node == node }
      for timer in timers(of: node) where timer.end == .pending {
        guard let state = TimerHistory(of: timer.name, in: own).states[node], let last = state.resets.last
        else { continue }
        let overdue = microseconds - state.startMicroseconds - Self.minMissedFirings * state.delayMicroseconds
        if overdue >= Self.minSilenceMicroseconds, state.resets.count >= Self.minMissedFirings {
          return (state.summary, last.event)
        }
      }
    }
    return nil
  }

  /// Whether another timer of the node has since sent what this one last sent.
  private func isReplaced(_ timer: TimerEnd) -> Bool {
    func sends(_ event: RunPicture.Event) -> Set<String?> { Set(event.sends.map(\.label)) }
    let last = picture.events[timer.event]
    guard timer.end == .fired, !last.sends.isEmpty else { return false }
    return handlers.contains {
      $0.node == timer.node && $0.kind == .timer && $0.id > last.id && !isLongAgo($0)
        && sends($0) == sends(last)
    }
  }

  /// The suspects first.
  private var runningNodes: [Int] {
    (suspects + nodes.filter { !suspects.contains($0) }).filter { states[$0]?.isUp == true }
  }

  /// A node's timers, the most recently changed first.
  private func timers(of node: Int) -> [TimerEnd] {
    var timers: [String: TimerEnd] = [:]
    for event in handlers where event.node == node {
      func finish(_ name: String, _ end: TimerEnd.End) {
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

        timers[name] = TimerEnd(
          node: node, name: name, delay: effect.delayMicroseconds ?? 0, event: event.id)
      }
    }
    return timers.values.sorted { ($1.event, $0.name) < ($0.event, $1.name) }
  }
}
