import Checkers
import LabKit

/// The pages of week 4's gateway that took longer than its contract allows, and whether anything excuses them.
package struct LatePages: Sendable {
  /// What this machine may take on top of the contract's time.
  private static let slackMilliseconds = 500

  private var pages: [(user: String, times: ClosedRange<Int>)] = []

  package init() {}

  /// Takes in a page that was asked for and came at these times, in microseconds; keeps it if it is late.
  package mutating func note(_ user: String, times: ClosedRange<Int>) {
    let limitMilliseconds = GatewayBounds.limitMilliseconds + Self.slackMilliseconds
    if times.upperBound - times.lowerBound > limitMilliseconds * 1_000 { pages.append((user, times)) }
  }

  /// The first page that came late although the gateway's process was never stopped meanwhile.
  ///
  /// - Parameter pauses: when it was stopped, in microseconds.
  package func violation(gatewayPauses pauses: [ClosedRange<Int>]) -> Violation? {
    guard let late = pages.first(where: { page in !pauses.contains { $0.overlaps(page.times) } }) else {
      return nil
    }
    let took = (late.times.upperBound - late.times.lowerBound) / 1_000
    return Violation(
      .pageTimeLimit, seen: "The page of \(late.user) took \(took) ms, although the gateway was not paused.",
      subjects: [Subject(.key, late.user)])
  }
}
