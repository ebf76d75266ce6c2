import LabKit
import ModelChecker
import Testing

struct BreadthFirstSearchTests {
  private final class Space: StateSpace {
    let successors: ([Int32]) -> [[Int32]]

    init(_ successors: @escaping ([Int32]) -> [[Int32]]) { self.successors = successors }

    /// Some states give up halfway, as one does that needs the program.
    func expand(_ state: [Int32], mayLearn: Bool, visit: ([Int32]) -> Void) -> Bool {
      let isKnown = mayLearn || state.reduce(0, ^) % 3 != 0
      for next in successors(state).prefix(isKnown ? .max : 1) { visit(next) }
      return isKnown
    }
  }

  /// Gray and Lamport's two-phase commit. A state is the manager's decision, which also stands for its message; the set of
  /// participants that it knows to be prepared; the set that has sent Prepared; and each participant's state.
  private func twoPhaseCommit(_ count: Int) -> Space {
    let (working, prepared, committed, aborted): (Int32, Int32, Int32, Int32) = (0, 1, 2, 3)
    return Space { state in
      var all: [[Int32]] = []
      func step(if isEnabled: Bool, _ changes: [Int: Int32]) {
        if isEnabled { all.append(state.indices.map { changes[$0] ?? state[$0] }) }
      }
      let isUndecided = state[0] == working
      step(if: isUndecided && state[1].nonzeroBitCount == count, [0: committed])
      step(if: isUndecided, [0: aborted])
      for participant in 0..<count {
        let (bit, own) = (Int32(1) << participant, 3 + participant)
        step(if: isUndecided && state[2] & bit != 0, [1: state[1] | bit])
        step(if: state[own] == working, [own: prepared, 2: state[2] | bit])
        step(if: state[own] == working, [own: aborted])
        step(if: !isUndecided, [own: state[0]])
      }
      return all
    }
  }

  @Test(arguments: [(3, 288), (5, 8_832)])
  func `Two-phase commit has the published number of states`(participants: Int, states: Int) throws {
    for limit in [states, states - 1] {
      let search = BreadthFirstSearch(twoPhaseCommit(participants))
      let end = try search.run(from: Array(repeating: 0, count: 3 + participants), maxStates: limit) {
        Set($0.dropFirst(3)).isSuperset(of: [2, 3])
      }
      #expect(end == (limit == states ? .exhausted : .limitReached) && search.count == limit)
    }
  }

  @Test(arguments: 0..<60)
  func `It agrees with brute force on a random model, on any number of threads`(seed: Int) throws {
    var random = RandomStream(seed: UInt64(seed))
    let size = random.next(in: 1...(seed < 3 ? 9_000 : 60))
    let states = (0..<size).map {
      [Int32($0)] + (0..<random.next(in: 0...3)).map { _ in Int32(random.next(in: -1...70_000)) }
    }
    let edges = states.map { _ in (0..<random.next(in: 0...4)).map { _ in random.next(in: 0...size - 1) } }
    var (distances, earlier) = ([0: 0], [Int: Int]())
    while distances != earlier {
      earlier = distances
      for (from, distance) in earlier {
        for to in edges[from] { distances[to] = min(distances[to] ?? .max, distance + 1) }
      }
    }
    let space = Space { edges[Int($0[0])].map { states[$0] } }
    let orders = try [1, 5].map { workers in
      var order: [[Int32]] = []
      let search = BreadthFirstSearch(space, workers: workers)
      _ = try search.run(from: states[0], maxStates: .max) {
        order.append(Array($0))
        return false
      }
      #expect(search.depth == distances.values.max())
      return order
    }
    #expect(
      orders[0] == orders[1]
        && orders[0].sorted { $0[0] < $1[0] } == distances.keys.sorted().map { states[$0] })

    let target = random.next(in: 0...size - 1)
    let end = try BreadthFirstSearch(space).run(from: states[0], maxStates: .max) {
      Array($0) == states[target]
    }
    guard case .found(let path) = end else { return #expect(distances[target] == nil) }
    #expect(path.count - 1 == distances[target] && path.first == states[0] && path.last == states[target])
    #expect(zip(path, path.dropFirst()).allSatisfy { space.successors($0).contains($1) })
  }
}
