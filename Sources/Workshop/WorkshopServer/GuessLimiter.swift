import Foundation

/// Limits how many wrong codes are checked per minute.
package struct GuessLimiter: Sendable {
  /// A whole room may share one address, and mistype at the same time.
  package static let limitPerAddress: Int = 20
  /// A client on this machine can claim any address, so there is also a limit for all together.
  package static let totalLimit: Int = 300

  private var guesses: [(address: String, time: Date)] = []

  /// Creates a limiter that has seen no guess.
  package init() {}

  /// Whether a code from this address may be checked. If not, a right code is refused too, or the limit would hide nothing.
  package mutating func allows(_ address: String, at now: Date) -> Bool {
    guesses.removeAll { abs(now.timeIntervalSince($0.time)) >= 60 }
    return guesses.count < Self.totalLimit && guesses.count { $0.address == address } < Self.limitPerAddress
  }

  /// Counts a wrong code.
  package mutating func recordGuess(from address: String, at now: Date) { guesses.append((address, now)) }
}
