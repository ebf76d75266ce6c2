import Checkers
import LabKit
import Runner

/// Checks the limit on rejections across crashes, by counting only those that the service has certainly handled.
///
/// It assumes a reliable network: a delayed attempt may be rejected after the service has given up.
struct ReceivedRejections {
  /// A service that has not crashed for this long after a rejection has received it, and has had time to persist it.
  private static let settleMicroseconds: Int = 15_000
  /// Attempts that were in flight when the service gave up.
  private static let tolerance: Int = 2
  /// Within this time after a restart, the carrier may answer attempts from both before and after it.
  private static let overlapMicroseconds: Int = 25_000

  private var restartMicroseconds: Int = 0
  private var rejectedSinceRestart: Set<Parcel> = []
  private var pending: [(parcel: Parcel, time: Int)] = []
  /// When the carrier sent the rejections that count.
  private var counted: [Parcel: [Int]] = [:]

  /// The carrier has rejected a parcel while the service was up.
  ///
  /// Its rejections right after a restart count as one. A service that counts one rejection per attempt takes the second for
  /// a duplicate, which adds up only in a crash loop.
  mutating func add(_ parcel: Parcel, at time: Int) {
    let isOverlapping = time - restartMicroseconds <= Self.overlapMicroseconds
    if !isOverlapping || rejectedSinceRestart.insert(parcel).inserted { pending.append((parcel, time)) }
  }

  /// An operator redrives a customer's parcels, which resets their counts.
  mutating func reset(_ customer: String) {
    pending.removeAll { $0.parcel.customer == customer }
    counted = counted.filter { $0.key.customer != customer }
  }

  mutating func see(_ event: TraceEvent, service: Int) throws(Violation) {
    let time = event.microseconds
    while let (parcel, rejected) = pending.first, time - rejected > Self.settleMicroseconds {
      pending.removeFirst()
      counted[parcel, default: []].append(rejected)
      guard let times = counted[parcel], times.count > DispatchBounds.mostAttempts + Self.tolerance else {
        continue
      }
      throw Violation(
        .rejectionsAreCountedAcrossRestarts,
        seen: """
          A parcel must be given up after \(DispatchBounds.mostAttempts) rejections, also across restarts. \
          n\(service) has received \(times.count) rejections of parcel \(parcel.id).
          """,
        subjects: [Subject(.value, parcel.id), Subject(.key, parcel.customer)], nodes: [NodeID(service)],
        witnesses: times.map { .event(node: .carrier, microseconds: $0) })
    }
    guard event.node == service else { return }
    if case .crashed = event.kind { pending = [] }
    if case .started = event.kind { (restartMicroseconds, rejectedSinceRestart) = (time, []) }
  }
}
