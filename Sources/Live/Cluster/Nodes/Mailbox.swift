import Dispatch
import HeapModule
import Platform
import Synchronization

/// What lies before a node: orders to its process, and events, each with the time at which it is due.
///
/// Any thread may put something in; the node's own thread takes it out.
package final class Mailbox: Sendable {
  /// What is to become of the process.
  package enum Order: Sendable { case start, kill, pause, resume, leave }

  package enum Event: Sendable {
    case message(sender: Int, body: [UInt8])
    case request(body: [UInt8], reply: ReplyHandler)
    case timer(String)
  }

  package enum Delivery: Sendable {
    case order(Order)
    case event(Event)
  }

  private struct Entry: Comparable, Sendable {
    let dueMicroseconds: Int
    /// What is due at one time comes in the order in which it was put in.
    let number: Int
    let event: Event

    static func < (left: Entry, right: Entry) -> Bool {
      (left.dueMicroseconds, left.number) < (right.dueMicroseconds, right.number)
    }
    static func == (left: Entry, right: Entry) -> Bool { left.number == right.number }
  }

  private struct State: Sendable {
    var orders: [Order] = []
    var entries = Heap<Entry>()
    /// The entry that stands for each timer; others of its name were moved or cancelled.
    var timers: [String: Int] = [:]
    var lastNumber = 0
    /// Whether events are taken in: only while the node is up.
    var isOpen = false
    /// Whether they are handed out: not while the node is paused.
    var isHalted = false
    /// Until when the node's thread sleeps.
    var wakesAtMicroseconds: Int?
  }

  /// What a socket would hold before its sender had to wait; more is lost.
  private static let mostEntries = 100_000

  package init() {}

  private let state = Mutex(State())
  private let bell = DispatchSemaphore(value: 0)

  package func put(_ order: Order) {
    state.withLock {
      $0.orders.append(order)
      $0.wakesAtMicroseconds = nil
    }
    bell.signal()
  }

  /// Puts an event in, unless the node is down.
  ///
  /// - Returns: Whether it will come to the node, if that lives.
  @discardableResult package func put(_ event: Event, dueMicroseconds: Int) -> Bool {
    // Others send again. A node's own timer is set once, and is never turned away.
    let isTimer = if case .timer = event { true } else { false }
    let (isTaken, wakes) = state.withLock { state -> (Bool, Bool) in
      guard state.isOpen, isTimer || state.entries.count < Self.mostEntries else { return (false, false) }
      state.lastNumber += 1
      if case .timer(let name) = event { state.timers[name] = state.lastNumber }
      state.entries.insert(Entry(dueMicroseconds: dueMicroseconds, number: state.lastNumber, event: event))
      guard let wakes = state.wakesAtMicroseconds, dueMicroseconds < wakes else { return (true, false) }
      state.wakesAtMicroseconds = nil
      return (true, true)
    }
    if wakes { bell.signal() }
    return isTaken
  }

  package func cancelTimer(_ name: String) { state.withLock { $0.timers[name] = nil } }

  /// Takes events from now on, beginning with none.
  package func open() { state.withLock { $0.isOpen = true } }

  /// Hands out no events, or hands them out again. They are taken in meanwhile.
  package func halt(_ isHalted: Bool) { state.withLock { $0.isHalted = isHalted } }

  /// Drops all events, and takes no more.
  ///
  /// - Returns: Those who wait for an answer.
  package func close() -> [ReplyHandler] {
    state.withLock { state in
      let waiting = state.entries.unordered.compactMap { entry -> ReplyHandler? in
        if case .request(_, let reply) = entry.event { reply } else { nil }
      }
      state.entries = Heap()
      state.timers = [:]
      (state.isOpen, state.isHalted) = (false, false)
      return waiting
    }
  }

  /// The next order, or the next event that is due; nil if there is none within `limit`.
  package func next(withinMicroseconds limit: Int) -> Delivery? {
    let end = Clock.uptimeMicroseconds + limit
    while true {
      let now = Clock.uptimeMicroseconds
      let (delivery, wakes) = state.withLock { state -> (Delivery?, Int) in
        if !state.orders.isEmpty { return (.order(state.orders.removeFirst()), now) }
        guard !state.isHalted else {
          state.wakesAtMicroseconds = nil
          return (nil, end)
        }
        while let first = state.entries.min, first.dueMicroseconds <= now {
          state.entries.removeMin()
          if case .timer(let name) = first.event {
            guard state.timers[name] == first.number else { continue }
            state.timers[name] = nil
          }
          return (.event(first.event), now)
        }
        let wakes = min(end, state.entries.min?.dueMicroseconds ?? end)
        state.wakesAtMicroseconds = wakes
        return (nil, wakes)
      }
      if let delivery { return delivery }
      guard now < end else { return nil }
      _ = bell.wait(timeout: .now() + .microseconds(max(0, wakes - now)))
    }
  }
}

/// Who waits for a node's answer: its bytes, or nil if the node has died or was down.
package typealias ReplyHandler = @Sendable ([UInt8]?) -> Void
