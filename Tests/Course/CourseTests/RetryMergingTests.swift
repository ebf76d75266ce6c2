import Checkers
import Projects
import Testing

struct RetryMergingTests {
  private func attempt(_ request: UInt8, _ times: ClosedRange<Int>, _ outcome: Outcome<Int> = .unknown)
    -> Operation<UInt8, Int>
  {
    Operation(
      id: times.lowerBound, client: 1, call: times.lowerBound, return: times.upperBound, input: request,
      outcome: outcome)
  }

  @Test func `An operation lasts from its first attempt to its first success`() {
    let attempts = [
      attempt(1, 0...1, .failed), attempt(1, 2...3), attempt(1, 4...5, .ok(7)), attempt(1, 6...7, .ok(8)),
    ]
    #expect(attempts.mergingRetries { [$0.input] } == [attempt(1, 0...5, .ok(7))])
  }

  @Test func `An operation that is retried after the next one has begun may take effect at any time`() {
    let attempts = [attempt(1, 0...1, .failed), attempt(2, 2...3, .ok(7)), attempt(1, 4...5, .ok(8))]
    #expect(attempts.mergingRetries { [$0.input] } == [attempt(1, 0...1), attempts[1]])
  }
}
