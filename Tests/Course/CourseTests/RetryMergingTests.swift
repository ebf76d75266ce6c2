import Checkers
import LabKit
import Projects
import Testing

struct RetryMergingTests {
  private typealias Attempt = Operation<KeyValueInput, KeyValueOutput>

  private func attempt(
    _ input: KeyValueInput, _ times: ClosedRange<Int>, _ outcome: Outcome<KeyValueOutput> = .unknown,
    client: Int = 1
  ) -> Attempt {
    Attempt(
      id: times.lowerBound, client: client, call: times.lowerBound, return: times.upperBound, input: input,
      outcome: outcome)
  }

  private func finding(in attempts: [Attempt]) throws -> Violation? {
    do {
      let history = OverlappingOperations(
        try attempts.mergingRetries(
          by: { Array("\($0.input)".utf8) }, isRead: { $0.input == .get("x") }, result: \.output))
      let verdict = Linearizability(KeyValueModel()).check(try KeyValueHistory(history.operations))
      guard case .violated(let violation) = verdict else { return nil }
      return history.restoringClients(in: violation)
    } catch let violation as Violation {
      return violation
    }
  }

  @Test func `A write that gets two results fails`() throws {
    let swap = KeyValueInput.compareAndSet("x", expected: nil, new: "a")
    let first = [
      attempt(swap, 0...1, .failed), attempt(swap, 2...3), attempt(swap, 4...5, .ok(.swapped(true))),
    ]
    #expect(try finding(in: first + [attempt(swap, 6...7, .ok(.swapped(true)))]) == nil)
    let violation = try finding(in: first + [attempt(swap, 6...7, .ok(.swapped(false)))])
    #expect(violation?.requirement.id == "retries-get-the-same-result")
  }

  @Test func `Equal requests of two clients are two operations`() throws {
    let appends = [1, 2].map { attempt(.append("x", "a"), 2 * $0...2 * $0 + 1, .ok(.done), client: $0) }
    #expect(try finding(in: appends + [attempt(.get("x"), 6...7, .ok(.value("aa")))]) == nil)
    #expect(try finding(in: appends + [attempt(.get("x"), 6...7, .ok(.value("a")))]) != nil)
  }

  @Test func `A wrong second reply to a read is reported with its real client`() throws {
    let reads = [attempt(.get("x"), 0...1, .ok(.value(nil))), attempt(.get("x"), 2...3, .ok(.value("a")))]
    let witnesses = try #require(try finding(in: reads)).witnesses
    #expect(witnesses.contains(.operation(client: 1, callMicroseconds: 0, returnMicroseconds: 3)))
  }

  @Test func `Random histories get the verdict of an exhaustive search`() throws {
    var verdicts: [Bool: Int] = [:]
    for seed in UInt64(1)...3_000 {
      var random = RandomStream(seed: seed)
      let attempts = randomAttempts(&random)
      let isValid = Oracle(attempts: attempts).isValid
      verdicts[isValid, default: 0] += 1
      try #require(try (finding(in: attempts) == nil) == isValid, "seed \(seed): \(attempts)")
    }
    #expect(verdicts.values.count { $0 > 500 } == 2)
  }

  /// Few kinds of request, so that they repeat. All times differ, and a reply may follow its client's next request.
  private func randomAttempts(_ random: inout RandomStream) -> [Attempt] {
    let inputs: [KeyValueInput] = [
      .get("x"), .get("x"), .append("x", "a"), .put("x", "b"), .compareAndSet("x", expected: nil, new: "b"),
    ]
    return (1...random.next(in: 2...7)).map { number in
      let input = random.element(of: inputs)
      let output: KeyValueOutput =
        switch input {
        case .get: .value(random.element(of: [nil, nil, "a", "aa", "b", "b", "ba"]))
        case .compareAndSet: .swapped(random.chance(partsPerMillion: 500_000))
        default: .done
        }
      let call = 100 * number
      let end = call + 100 * random.element(of: [0, 0, 0, 1, 3]) + number
      let outcome = random.element(of: [Outcome.ok(output), .ok(output), .ok(output), .failed, .unknown])
      return attempt(input, call...end, outcome, client: random.next(in: 1...2))
    }
  }

  /// Tries every order of effects on the attempts themselves, without merging them.
  private struct Oracle {
    let attempts: [Attempt]

    var isValid: Bool {
      search(unexplained: attempts.filter { $0.output != nil }, applied: [], value: nil, now: 0)
    }

    private func isRetry(_ one: Attempt, of other: Attempt) -> Bool {
      one.client == other.client && one.input == other.input
    }

    /// When its client began to ask for this.
    private func start(of attempt: Attempt) -> Int {
      let earlier = attempts.filter { $0.client == attempt.client && $0.call <= attempt.call }.reversed()
      let same =
        attempt.input == .get("x")
        ? Array(earlier.prefix { isRetry($0, of: attempt) }) : earlier.filter { isRetry($0, of: attempt) }
      return same.map(\.call).min() ?? attempt.call
    }

    private func search(unexplained: [Attempt], applied: [Attempt], value: String?, now: Int) -> Bool {
      guard !unexplained.isEmpty else { return true }
      guard unexplained.allSatisfy({ $0.return ?? .max >= now }) else { return false }
      return attempts.contains { next in
        let isRead = next.input == .get("x")
        let isUsed = isRead ? !unexplained.contains(next) : applied.contains { isRetry($0, of: next) }
        guard next.outcome != .failed, !isUsed else { return false }
        let time = max(now, start(of: next))
        let (newValue, output) = effect(of: next.input, on: value)
        let explained = unexplained.filter { isRead ? $0 == next : isRetry($0, of: next) }
        return explained.allSatisfy { $0.output == output && $0.return ?? .max >= time }
          && search(
            unexplained: unexplained.filter { !explained.contains($0) }, applied: applied + [next],
            value: newValue, now: time)
      }
    }

    private func effect(of input: KeyValueInput, on value: String?) -> (String?, KeyValueOutput) {
      switch input {
      case .get: (value, .value(value))
      case .put(_, let new): (new, .done)
      case .append(_, let text): ((value ?? "") + text, .done)
      case .delete: (nil, .done)
      case .compareAndSet(_, let expected, let new):
        (value == expected ? new : value, .swapped(value == expected))
      }
    }
  }
}
