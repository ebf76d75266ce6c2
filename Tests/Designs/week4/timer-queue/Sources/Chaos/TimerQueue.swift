import LabKit

/// Many deadlines behind one timer. Nothing is cancelled, so a node must ignore events that no longer apply.
struct TimerQueue<Event: Hashable & Sendable>: Hashable {
  private struct Entry: Hashable {
    let event: Event
    let due: Duration
  }

  /// The earliest first.
  private var entries: [Entry] = []

  mutating func schedule<N: Node>(_ event: Event, after delay: Duration, _ context: inout Context<N>) {
    let due = context.uptime + delay
    let index = entries.firstIndex { $0.due > due } ?? entries.count
    entries.insert(Entry(event: event, due: due), at: index)
    if index == 0 { context.setTimer("queue", after: delay) }
  }

  /// Removes the next event that is due. If there is none, sets the timer for the next one.
  mutating func popDue<N: Node>(_ context: inout Context<N>) -> Event? {
    guard let first = entries.first else { return nil }
    if first.due <= context.uptime { return entries.removeFirst().event }
    context.setTimer("queue", after: first.due - context.uptime)
    return nil
  }
}
