import LabKit

/// A stamp of a hybrid logical clock: a reading of a wall clock, and a counter for the events that share it.
public struct HybridTime: HybridTimestamp {
  public let physical: Int
  public let counter: Int

  public static func < (left: HybridTime, right: HybridTime) -> Bool {
    (left.physical, left.counter) < (right.physical, right.counter)
  }
}

/// A hybrid logical clock (Kulkarni and others, 2014): a Lamport clock that stays close to the wall clock.
public struct HybridClock: HybridClocking {
  var last = HybridTime(physical: 0, counter: 0)

  public init() {}

  /// This process takes a step or sends a message. `wall` is what the wall clock says now, in milliseconds.
  public mutating func tick(wall: Int) -> HybridTime {
    last =
      wall > last.physical
      ? HybridTime(physical: wall, counter: 0)
      : HybridTime(physical: last.physical, counter: last.counter + 1)
    return last
  }

  /// A message arrives that was sent at `timestamp`. Returns the arrival's own stamp.
  public mutating func receive(_ timestamp: HybridTime, wall: Int) -> HybridTime {
    last = max(last, timestamp)
    return tick(wall: wall)
  }
}
