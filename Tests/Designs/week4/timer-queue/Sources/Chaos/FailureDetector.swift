import LabKit

/// Chooses a short or a long timeout for one instance, from its latest heartbeat intervals. Stage 4F.
struct FailureDetector: Hashable {
  private(set) var heardAt: Duration = .zero
  private var incarnation: Int?
  private var intervals: [Duration] = []

  var isSlow: Bool { intervals.count { $0 > .seconds(4) } >= 2 }
  var timeout: Duration { isSlow ? .seconds(30) : .seconds(2) }

  mutating func hear(incarnation: Int, at now: Duration) {
    if incarnation == self.incarnation { intervals = (intervals + [now - heardAt]).suffix(12) }
    self.incarnation = incarnation
    heardAt = now
  }

  func isSuspicious(at now: Duration) -> Bool { now - heardAt > timeout }
}
