import Checkers
import LabKit

/// Checks the exact limit on rejections in a run without faults, by counting only attempts that were sent after the service
/// had received the previous rejection.
struct ConsecutiveRejections {
  /// Longer than a round trip without faults.
  private static let roundTripMicroseconds: Int = 25_000

  /// When the carrier sent the rejections that count.
  private var counted: [Parcel: [Int]] = [:]

  mutating func add(_ parcel: Parcel, at time: Int) throws(Violation) {
    if let last = counted[parcel]?.last, time - last < Self.roundTripMicroseconds { return }
    let times = counted[parcel, default: []] + [time]
    counted[parcel] = times
    guard times.count > DispatchBounds.mostAttempts else { return }
    throw Violation(
      .retriesAreBounded,
      seen: "Parcel \(parcel.id) was rejected \(times.count) times, which exceeds the retry limit.",
      subjects: [Subject(.value, parcel.id)],
      witnesses: times.map { .event(node: .carrier, microseconds: $0) })
  }

  /// An operator redrives a customer's parcels, which resets their counts.
  mutating func reset(_ customer: String) { counted = counted.filter { $0.key.customer != customer } }
}
