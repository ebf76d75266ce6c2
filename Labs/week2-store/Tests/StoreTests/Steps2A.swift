import LabKit
import Store
import Testing

/// The tests that `lab next` runs for the steps of 2A.
@Suite(.serialized) struct Steps2A {
  @Test func ticksIncrease() {
    var clock = LamportClock()
    let first = clock.tick()
    let second = clock.tick()
    #expect(first < second, "the tick after \(first) must be greater, but was \(second)")
  }

  /// A clock that has counted this many events of n1, n2 and so on.
  private func vector(_ counts: [Int]) -> VectorClock {
    var clock = VectorClock()
    for (index, count) in counts.enumerated() {
      for _ in 0..<count { clock.tick(at: ProcessID(node: NodeID(index + 1))) }
    }
    return clock
  }

  @Test func vectorsCompare() {
    let cases: [([Int], [Int], CausalOrder)] = [
      ([1, 0], [1, 0], .equal),
      ([1, 0], [2, 0], .before),
      ([1, 0], [1, 1], .before),
      ([1, 1], [1, 0], .after),
      ([2, 0], [0, 1], .concurrent),
      ([2, 1], [1, 2], .concurrent),
    ]
    for (left, right, expected) in cases {
      let order = vector(left).compared(to: vector(right))
      #expect(order == expected, "\(left) compared with \(right) is \(expected), not \(order)")
    }
  }

  @Test func hybridTicks() {
    var clock = HybridClock()
    let cases: [(Int, [Int])] = [(50, [50, 0]), (50, [50, 1]), (40, [50, 2]), (60, [60, 0])]
    for (wall, expected) in cases {
      let time = clock.tick(wall: wall)
      let seen = [time.physical, time.counter]
      #expect(seen == expected, "at wall clock \(wall), expected \(expected), but got \(seen)")
    }
  }

  @Test func hybridOrder() {
    var clock = HybridClock()
    let times = [50, 50, 60].map { clock.tick(wall: $0) }
    for (i, left) in times.enumerated() {
      for (j, right) in times.enumerated() {
        let expected = i < j
        let seen = left < right
        #expect(seen == expected, "\(left) < \(right) is \(expected), not \(seen)")
      }
    }
  }
}
