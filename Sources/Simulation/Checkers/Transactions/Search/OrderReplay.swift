/// Runs transactions in a proposed order until one of them contradicts the history.
struct OrderReplay {
  /// A contradiction in a proposed order. Reads and writes are named by their steps.
  enum Conflict {
    /// `overwrite` commits between the write `source` and a read that returned it.
    case overwritten(read: Int32, source: Int32, overwrite: Int32)
    /// `first` commits between the snapshot and the commit of `second`, which writes the same key.
    case concurrentWrites(first: Int32, second: Int32)
  }

  private let graph: EventGraph
  private let firstStep: [Int32]
  private let stepKey: [Int32]
  private let stepOwner: [Int32]
  private let sources: [Int32]
  private let isInstalled: [Bool]

  /// The number of nodes that have run.
  private(set) var cursor: Int = 0
  /// The last write to each key, and each write's neighbours among those to its key, or -1.
  private var latest: [Int32]
  private var previous: [Int32]
  private var next: [Int32]

  /// - Parameters:
  ///   - reads: The reads to verify. The graph must already put each one after the write that it returned.
  ///   - isInstalled: For each step, whether it is the last write to its key by a transaction that took effect.
  init<Step>(
    _ history: TransactionHistory<Step>, graph: EventGraph, reads: [ExternalRead], isInstalled: [Bool]
  ) {
    self.graph = graph
    self.isInstalled = isInstalled
    (firstStep, stepKey, stepOwner) = (history.firstStep, history.stepKey, history.stepOwner)
    latest = Array(repeating: -1, count: history.keys.count)
    previous = Array(repeating: -1, count: stepKey.count)
    next = previous
    var sources: [Int32] = previous
    // The graph already puts the readers of an initial value before all writers.
    for read in reads where read.writer >= 0 { sources[Int(read.step)] = read.version }
    self.sources = sources
  }

  /// Continues until the next conflict, or returns nil at the end of the order.
  mutating func nextConflict(in order: borrowing TopologicalOrder) -> Conflict? {
    while cursor < order.nodes.count {
      let node: Int32 = order.nodes[cursor]
      if let reader = graph.transaction(readingAt: node), let conflict = overwrittenRead(of: reader) {
        return conflict
      }
      if let writer = graph.transaction(committingAt: node) {
        if let conflict = concurrentWrite(of: writer, in: order) { return conflict }
        for step in steps(of: writer) where isInstalled[step] {
          let key: Int = Int(stepKey[step])
          previous[step] = latest[key]
          if latest[key] >= 0 { next[Int(latest[key])] = Int32(step) }
          latest[key] = Int32(step)
        }
      }
      cursor += 1
    }
    return nil
  }

  /// Undoes the nodes from a position on, and returns how many there were.
  mutating func rewind(to position: Int, in order: borrowing TopologicalOrder) -> Int {
    let count: Int = max(0, cursor - position)
    while cursor > position {
      cursor -= 1
      guard let writer = graph.transaction(committingAt: order.nodes[cursor]) else { continue }
      for step in steps(of: writer) where isInstalled[step] {
        latest[Int(stepKey[step])] = previous[step]
        if previous[step] >= 0 { next[Int(previous[step])] = -1 }
      }
    }
    return count
  }

  private func steps(of transaction: Int32) -> Range<Int> {
    Int(firstStep[Int(transaction)])..<Int(firstStep[Int(transaction) + 1])
  }

  private func overwrittenRead(of reader: Int32) -> Conflict? {
    for step in steps(of: reader) where sources[step] >= 0 && next[Int(sources[step])] >= 0 {
      return .overwritten(read: Int32(step), source: sources[step], overwrite: next[Int(sources[step])])
    }
    return nil
  }

  private func concurrentWrite(of writer: Int32, in order: borrowing TopologicalOrder) -> Conflict? {
    let snapshot: Int = order.position(of: graph.snapshot(of: writer))
    for step in steps(of: writer) where isInstalled[step] {
      let other: Int32 = latest[Int(stepKey[step])]
      if other >= 0, order.position(of: stepOwner[Int(other)]) > snapshot {
        return .concurrentWrites(first: other, second: Int32(step))
      }
    }
    return nil
  }
}
