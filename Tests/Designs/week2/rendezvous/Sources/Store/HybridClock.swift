import LabKit

/// A hybrid timestamp: a wall clock reading, and a counter that orders events with the same reading.
public struct HybridTime: HybridTimestamp {
  /// The greatest known wall clock reading, in milliseconds.
  public let physical: Int
  /// Orders events with the same physical part.
  public let counter: Int

  /// Compares the physical parts, then the counters.
  public static func < (left: HybridTime, right: HybridTime) -> Bool {
    (left.physical, left.counter) < (right.physical, right.counter)
  }
}

/// A hybrid logical clock (Kulkarni and others, 2014): a Lamport clock that stays close to the wall clock.
public struct HybridClock: HybridClocking {
  private var last: HybridTime = HybridTime(physical: 0, counter: 0)

  /// Creates a clock that has seen no events.
  public init() {}

  /// Returns the timestamp of a local or send event. `wall` is the current wall clock, in milliseconds.
  public mutating func tick(wall: Int) -> HybridTime {
    if wall > last.physical {
      last = HybridTime(physical: wall, counter: 0)
    } else {
      last = HybridTime(physical: last.physical, counter: last.counter + 1)
    }
    return last
  }

  /// Returns the timestamp of receiving a message that was sent at `timestamp`.
  public mutating func receive(_ timestamp: HybridTime, wall: Int) -> HybridTime {
    last = max(last, timestamp)
    return tick(wall: wall)
  }
}
