/// Something that will happen to a node.
@usableFromInline struct PendingEvent: Sendable {
  @usableFromInline enum Kind: UInt8, Sendable { case message, timer, request }
  var time: Int
  /// Orders events of one instant: drawn from what the event is, never from when it was put in.
  var tie: UInt64
  var kind: Kind
  var node: UInt8
  var from: UInt8
  /// Whether a message arrives although its link is held.
  var bypassesHold: Bool = false
  /// Where the payload lies, or the timer's number.
  var slot: Int32
  /// The link's n-th message, or the timer's generation.
  var number: Int32

  func precedes(_ other: PendingEvent) -> Bool { time != other.time ? time < other.time : tie < other.tie }
}

/// What will happen, the earliest first.
struct EventQueue {
  // Most events are messages, and they are due soon. In one heap each would climb past all the timers and requests.
  private var messages = EventHeap()
  private var others = EventHeap()

  var count: Int { messages.count + others.count }

  var messageCount: Int { messages.count }

  mutating func push(_ event: PendingEvent) {
    if event.kind == .message { messages.push(event) } else { others.push(event) }
  }

  /// Takes the earliest event out, unless it is later than `time`.
  mutating func popFirst(until time: Int) -> PendingEvent? {
    if let message = messages.first, others.first.map(message.precedes) ?? true {
      return message.time <= time ? messages.popFirst() : nil
    }
    guard let other = others.first, other.time <= time else { return nil }
    return others.popFirst()
  }

  /// Takes the earliest event of a kind out that is meant; nil if there is none. It takes time: a heap is made anew.
  mutating func remove(_ kind: PendingEvent.Kind, where isMeant: (PendingEvent) -> Bool) -> PendingEvent? {
    kind == .message ? messages.remove(isMeant) : others.remove { $0.kind == kind && isMeant($0) }
  }
}

/// A binary heap of events, the earliest first.
private struct EventHeap {
  private var heap: [PendingEvent] = []

  var first: PendingEvent? { heap.first }
  var count: Int { heap.count }

  mutating func push(_ event: PendingEvent) {
    heap.append(event)
    heap.withUnsafeMutableBufferPointer { heap in
      var child = heap.count - 1
      while child > 0 {
        let parent = (child - 1) / 2
        guard event.precedes(heap[parent]) else { break }
        heap[child] = heap[parent]
        child = parent
      }
      heap[child] = event
    }
  }

  mutating func remove(_ isMeant: (PendingEvent) -> Bool) -> PendingEvent? {
    let meant = heap.indices.filter { isMeant(heap[$0]) }
    guard let first = meant.min(by: { heap[$0].precedes(heap[$1]) }) else { return nil }
    let event = heap.remove(at: first)
    let rest = heap
    heap.removeAll(keepingCapacity: true)
    for other in rest { push(other) }
    return event
  }

  mutating func popFirst() -> PendingEvent? {
    guard let first = heap.first, let last = heap.last else { return nil }
    heap.removeLast()
    guard !heap.isEmpty else { return first }
    heap.withUnsafeMutableBufferPointer { heap in
      // The gap goes all the way down, and `last` from there up to its place. Mostly that is near the bottom, and so each
      // event on the way down is compared with its sibling alone.
      var gap = 0
      while 2 * gap + 1 < heap.count {
        var child = 2 * gap + 1
        // Added and not branched to: which of two events comes first is anybody's guess, the processor's as well.
        if child + 1 < heap.count { child += heap[child + 1].precedes(heap[child]) ? 1 : 0 }
        heap[gap] = heap[child]
        gap = child
      }
      while gap > 0, !heap[(gap - 1) / 2].precedes(last) {
        heap[gap] = heap[(gap - 1) / 2]
        gap = (gap - 1) / 2
      }
      heap[gap] = last
    }
    return first
  }
}
