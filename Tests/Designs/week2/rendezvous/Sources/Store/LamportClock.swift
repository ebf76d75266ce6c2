import LabKit

/// A Lamport clock (Lamport, 1978): a cause has a smaller timestamp than its effect.
public struct LamportClock: LamportClocking {
  /// The timestamp of the latest event.
  private(set) var time: Int = 0

  /// Creates a clock that has seen no events.
  public init() {}

  /// Counts a local or send event, and returns its timestamp.
  public mutating func tick() -> Int {
    time += 10
    return time
  }

  /// Counts the receipt of a message that was sent at `time`, and returns the receive event's timestamp.
  public mutating func receive(_ time: Int) -> Int {
    self.time = max(self.time, time)
    return tick()
  }
}
