import LabKit

/// A breaker that hands out tickets. A ticket is valid only in the phase in which it was issued.
struct CircuitBreaker: Hashable {
  enum Phase: Hashable {
    case closed(outcomes: [Bool])
    case open(until: Duration)
    case halfOpen(successes: Int, probing: Bool)
  }

  let settings: BreakerSettings
  private(set) var phase: Phase = .closed(outcomes: [])
  private var generation: Int = 0

  init(_ settings: BreakerSettings) { self.settings = settings }

  private mutating func enter(_ next: Phase) {
    phase = next
    generation += 1
  }

  /// A ticket, or nil if the call is rejected.
  mutating func ticket(at now: Duration) -> Int? {
    switch phase {
    case .closed: break
    case .open(let until):
      guard now >= until else { return nil }
      enter(.halfOpen(successes: 0, probing: true))
    case .halfOpen(let successes, let probing):
      guard !probing else { return nil }
      phase = .halfOpen(successes: successes, probing: true)
    }
    return generation
  }

  mutating func record(failed: Bool, ticket: Int, at now: Duration) {
    guard ticket == generation else { return }
    let opened = Phase.open(until: now + .milliseconds(settings.openMilliseconds))
    switch phase {
    case .open: break
    case .halfOpen(let successes, _):
      if failed {
        enter(opened)
      } else if successes + 1 >= settings.probes {
        enter(.closed(outcomes: []))
      } else {
        phase = .halfOpen(successes: successes + 1, probing: false)
      }
    case .closed(var outcomes):
      outcomes.append(failed)
      let trips: Bool
      switch settings.limit {
      case .inARow(let count):
        outcomes = Array(outcomes.suffix(count))
        trips = outcomes.count == count && outcomes.allSatisfy { $0 }
      case .share(let percent, let window, let least):
        outcomes = Array(outcomes.suffix(window))
        trips = outcomes.count >= least && outcomes.count(where: { $0 }) * 100 >= percent * outcomes.count
      }
      if trips { enter(opened) } else { phase = .closed(outcomes: outcomes) }
    }
  }
}
