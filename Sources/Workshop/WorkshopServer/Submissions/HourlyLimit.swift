import Foundation
import WorkshopAPI

/// Decides when one participant's uploads are graded. Those over `submissions_per_hour` wait together for the next free turn.
package struct HourlyLimit {
  /// How many uploads for one piece of work are accepted per hour beyond the limit.
  package static let floodMargin: Int = 60
  private static let hour: TimeInterval = 3_600

  private let limit: Int
  /// When each turn begins, in order.
  private var turns: [Date] = []
  private var delays: [Int64: Date] = [:]

  /// Schedules a participant's receipts, given the oldest first.
  package init(_ limit: Int, receipts: [Receipt]) {
    self.limit = limit
    var lastDelay = Date.distantPast
    for receipt in receipts {
      if receipt.received >= lastDelay {
        let free = turns.count < limit ? Date.distantPast : turns[turns.count - limit] + Self.hour
        turns.append(max(free, receipt.received))
        lastDelay = free
      }
      if receipt.received < lastDelay { delays[receipt.number] = lastDelay }
    }
  }

  /// Until when an upload waits; nil if it may be graded now.
  package func delay(of receipt: Receipt, at now: Date) -> Date? {
    delays[receipt.number].flatMap { $0 > now ? $0 : nil }
  }

  /// How many more uploads would be graded at once.
  package func submissionsLeft(at now: Date) -> Int { max(0, limit - turns.count { $0 + Self.hour > now }) }
}
