import Checkers
import LabKit
import Runner
import Workloads

extension ClockChecker {
  /// The student's comparison must give the causal order of each pair in a sample of events.
  func requireOrders() throws {
    let sample = sample()
    let orders = try probe.orders(of: sample.map(stamp))
    var counts: [CausalOrder: Int] = [:]
    for (row, first) in sample.enumerated() {
      for (column, second) in sample.enumerated() {
        let expected = CausalOrder(history.order(of: first, to: second))
        counts[expected, default: 0] += 1
        guard orders[row][column] != expected else { continue }
        throw violation(
          .vectorClockOrder,
          """
          Comparing \(name(first)) with \(name(second)) must give `.\(expected)`, but your clock gave \
          `.\(orders[row][column])`. Their timestamps are (\(try probe.words(of: stamp(first)))) and \
          (\(try probe.words(of: stamp(second)))).
          """, events: [first, second])
      }
    }
    guard counts[.before, default: 0] > 0, counts[.concurrent, default: 0] > 0 else {
      throw NotExercised("the sampled events had no concurrent pair or no causally ordered pair")
    }
  }

  /// A merged timestamp must cover both events and their causes, and nothing else.
  func requireMerges() throws {
    let sample = sample(12)
    let all = sample.flatMap { first in sample.map { (first, $0) } }
    let concurrent = all.filter { history.order(of: $0, to: $1) == .concurrent }
    guard !concurrent.isEmpty else { throw NotExercised("no two of the timestamps to merge were concurrent") }
    let pairs = (0..<3).flatMap { _ in
      [trial.choices.element(of: all), trial.choices.element(of: concurrent)]
    }
    let knows = { (event: Int, other: Int) in
      event == other || self.history.happenedBefore(other, event)
    }
    let merged = try pairs.map { try probe.merged(stamp($0), stamp($1)) }
    let reversed = try pairs.map { try probe.merged(stamp($1), stamp($0)) }
    let orders = try probe.orders(of: sample.map(stamp) + merged + reversed)
    for (number, (first, second)) in pairs.enumerated() {
      for row in [sample.count + number, sample.count + pairs.count + number] {
        for (column, event) in sample.enumerated() {
          let isKnown = knows(first, event) || knows(second, event)
          let knowsBoth = knows(event, first) && knows(event, second)
          let expected: CausalOrder =
            switch (knowsBoth, isKnown) {
            case (true, true): .equal
            case (true, false): .before
            case (false, true): .after
            case (false, false): .concurrent
            }
          guard orders[row][column] != expected else { continue }
          let whole = number + (row < sample.count + pairs.count ? 0 : pairs.count)
          throw violation(
            .vectorClockMerge,
            """
            Merging the timestamps of \(name(first)) and \(name(second)) gave \
            (\(try probe.words(of: (merged + reversed)[whole]))). Comparing that with the timestamp of \
            \(name(event)), (\(try probe.words(of: stamp(event)))), must give `.\(expected)`, but your clock gave \
            `.\(orders[row][column])`.
            """, events: [first, second, event])
        }
      }
    }
  }
}

extension CausalOrder {
  fileprivate init(_ order: CausalHistory.Order) {
    self =
      switch order {
      case .before: .before
      case .after: .after
      case .equal: .equal
      case .concurrent: .concurrent
      }
  }
}
