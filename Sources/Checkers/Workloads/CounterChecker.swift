/// Jepsen's `counter` checker: a read lies between the sum of the acknowledged additions and that of the attempted ones.
public struct CounterChecker: Sendable {
  /// An operation of the workload.
  public enum Input: Sendable, Equatable {
    /// Returns the counter's value, which starts at 0.
    case read
    /// Jepsen refuses a negative amount. Here it lowers the lower bound at its call, and the upper at its return.
    case add(Int)
  }

  /// The sums of amounts up to each time.
  private struct RunningSum {
    private var entries: [(time: Int, sum: Int128)] = []

    init(_ amounts: [(time: Int, amount: Int)]) {
      for (time, amount) in amounts.sorted(by: { $0.time < $1.time }) {
        entries.append((time, (entries.last?.sum ?? 0) + Int128(amount)))
      }
    }

    func sum(through time: Int) -> Int128 {
      entries[..<entries.partitioningIndex { $0.time > time }].last?.sum ?? 0
    }
  }

  private static let requirement: Requirement = Requirement(
    "counter", stage: nil, title: "Counter bounds", source: "Jepsen's \("counter") checker",
    sentence: "A read includes every acknowledged addition, and only additions that were attempted.")

  /// Creates a checker.
  public init() {}

  /// Reports the first read that is out of bounds.
  public func check(_ history: History<Input, Int>) -> Verdict {
    let additions = history.operations.compactMap {
      operation -> (operation: Operation<Input, Int>, amount: Int)? in
      guard case .add(let amount) = operation.input, !operation.hasFailed else { return nil }
      return (operation, amount)
    }
    func sums(at time: KeyPath<Operation<Input, Int>, Int>) -> (positive: RunningSum, negative: RunningSum) {
      let amounts = additions.map { (time: $0.operation[keyPath: time], amount: $0.amount) }
      return (RunningSum(amounts.filter { $0.amount > 0 }), RunningSum(amounts.filter { $0.amount < 0 }))
    }
    let (attempted, acknowledged) = (sums(at: \.call), sums(at: \.deadline))

    for read in history.operations where read.input == .read {
      guard let value = read.output else { continue }
      let lower =
        acknowledged.positive.sum(through: read.call - 1) + attempted.negative.sum(through: read.deadline)
      let upper =
        attempted.positive.sum(through: read.deadline) + acknowledged.negative.sum(through: read.call - 1)
      guard value < lower || value > upper else { continue }
      var seen: Text =
        value < lower
        ? "\(read.label) read \(value), but the counter was at least \(lower) by then."
        : "\(read.label) read \(value), but the counter was at most \(upper) by then."
      if let last = additions.last(where: {
        (value < lower) == ($0.amount > 0)
          ? $0.operation.deadline < read.call : $0.operation.call <= read.deadline
      }) {
        seen += " That includes \(last.operation.label), which added \(last.amount)."
      }
      return .violated(Violation(Self.requirement, seen: seen))
    }
    return .holds
  }
}
