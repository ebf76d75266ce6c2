import Dispatch
import Foundation

/// A graph whose states are lists of small numbers.
package protocol StateSpace: AnyObject, SendableMetatype {
  /// Calls `visit` with each successor of a state, always in the same order.
  ///
  /// Several threads call this at once unless `mayLearn` is set. It must then change nothing, and returns false if it would have to.
  func expand(_ state: [Int32], mayLearn: Bool, visit: ([Int32]) -> Void) throws -> Bool
}

/// Visits every reachable state once, nearest first. The order does not depend on the number of threads.
package final class BreadthFirstSearch<Space: StateSpace> {
  /// Why a search ended.
  package enum End: Equatable {
    case exhausted
    case limitReached
    /// A shortest path from the first state to a target.
    case found(path: [[Int32]])
  }

  /// The unseen successors of consecutive states.
  private struct Batch {
    var words: [Int32] = []
    /// No range stands for a parent that could not be expanded without learning.
    var successors: [(parent: Int, words: Range<Int>?)] = []
  }

  private static var statesPerBatch: Int { 512 }
  private static var batchesPerWorker: Int { 4 }

  /// Every state within this many steps has been seen.
  package private(set) var depth: Int = 0
  /// How many distinct states have been seen.
  package var count: Int { store.count }

  private let space: Space
  private let workers: Int
  private var store: StateStore = StateStore()

  /// Creates a search, which can run once.
  package init(_ space: Space, workers: Int = ProcessInfo.processInfo.activeProcessorCount) {
    self.space = space
    self.workers = workers
  }

  /// Searches until `isTarget` accepts a new state. `checkpoint` is called every few thousand states, and may throw.
  package func run(
    from start: [Int32], maxStates: Int, isTarget: (ArraySlice<Int32>) -> Bool,
    checkpoint: () throws -> Void = {}
  ) throws -> End {
    var end: End?
    func add(_ state: ArraySlice<Int32>, parent: Int) {
      guard end == nil else { return }
      if store.count >= maxStates {
        if !store.contains(state) { end = .limitReached }
      } else if store.insert(state, parent: parent), isTarget(state) {
        end = .found(path: path(to: store.count - 1))
      }
    }
    add(start[...], parent: 0)
    var (next, levelEnd, state) = (0, 1, [Int32]())
    while end == nil, next < store.count {
      if next == levelEnd { (depth, levelEnd) = (depth + 1, store.count) }
      let parents = next..<min(levelEnd, next + Self.statesPerBatch * Self.batchesPerWorker * workers)
      for batch in expandInParallel(parents) {
        for (parent, words) in batch.successors where end == nil {
          if let words {
            add(batch.words[words], parent: parent)
          } else {
            store.read(parent, into: &state)
            _ = try space.expand(state, mayLearn: true) { add($0[...], parent: parent) }
          }
        }
      }
      next = parents.upperBound
      if end == nil { try checkpoint() }
    }
    return end ?? .exhausted
  }

  private func expandInParallel(_ parents: Range<Int>) -> [Batch] {
    let size = Self.statesPerBatch
    var batches = [Batch](repeating: Batch(), count: (parents.count + size - 1) / size)
    batches.withUnsafeMutableBufferPointer { batches in
      // Each thread writes only its own batch, and the store and the space do not change meanwhile.
      nonisolated(unsafe) let (batches, expand) = (batches, expand)
      DispatchQueue.concurrentPerform(iterations: batches.count) {
        batches[$0] = expand(parents.dropFirst($0 * size).prefix(size))
      }
    }
    return batches
  }

  private func expand(_ parents: Range<Int>) -> Batch {
    var (batch, state) = (Batch(), [Int32]())
    let store = store
    for parent in parents {
      store.read(parent, into: &state)
      let isComplete = try? space.expand(state, mayLearn: false) { successor in
        guard !store.contains(successor[...]) else { return }
        batch.successors.append((parent, batch.words.count..<batch.words.count + successor.count))
        batch.words += successor
      }
      if isComplete != true { batch.successors.append((parent, nil)) }
    }
    return batch
  }

  private func path(to last: Int) -> [[Int32]] {
    sequence(first: last, next: store.parent).reversed().map { index in
      var state: [Int32] = []
      store.read(index, into: &state)
      return state
    }
  }
}
