import LabKit

/// A hybrid timestamp: a wall clock reading, and a counter that orders events with the same reading.
public struct HybridTime: HybridTimestamp {
  public let physical: Int
  public let counter: Int

  public static func < (left: HybridTime, right: HybridTime) -> Bool {
    notImplemented()
  }
}

/// A hybrid logical clock (Kulkarni and others, 2014): a Lamport clock that stays close to the wall clock.
public struct HybridClock: HybridClocking {
  public init() {}

  /// Returns the timestamp of a local or send event. `wall` is the current wall clock, in milliseconds.
  public mutating func tick(wall: Int) -> HybridTime {
    notImplemented()
  }

  /// Returns the timestamp of receiving a message that was sent at `timestamp`.
  public mutating func receive(_ timestamp: HybridTime, wall: Int) -> HybridTime {
    notImplemented()
  }
}
