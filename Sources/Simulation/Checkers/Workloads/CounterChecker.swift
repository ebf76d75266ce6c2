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

  private let readsAreFinal: Bool

  /// Creates a checker. If `readsAreFinal`, it follows Maelstrom: a value within the bounds must also be a sum of
  /// whole additions.
  public init(readsAreFinal: Bool = false) { self.readsAreFinal = readsAreFinal }

  /// Reports the first wrong read.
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
    return readsAreFinal ? checkSums(history.operations.filter { $0.input == .read }, of: additions) : .holds
  }

  private func checkSums(
    _ reads: [Operation<Input, Int>], of additions: [(operation: Operation<Input, Int>, amount: Int)]
  ) -> Verdict {
    guard reads.contains(where: { $0.output != nil }) else {
      return .undecided(reason: "No final read succeeded. Read the counter again after the last addition.")
    }
    var verdict: Verdict = .holds
    // Most final reads have the same uncertain additions.
    var cached: (amounts: [Int], sums: SubsetSums?) = ([], SubsetSums(of: []))
    for read in reads {
      guard let value = read.output else { continue }
      var acknowledged: Int128 = 0
      var uncertain: [Int] = []
      for (operation, amount) in additions where operation.call <= read.deadline {
        if operation.deadline < read.call { acknowledged += Int128(amount) } else { uncertain.append(amount) }
      }
      if uncertain != cached.amounts { cached = (uncertain, SubsetSums(of: uncertain)) }
      guard let sums = cached.sums else {
        verdict = .undecided(
          reason:
            "The uncertain additions have too many possible sums to check \(read.label). Add smaller amounts."
        )
        continue
      }
      guard !sums.contains(Int128(value) - acknowledged) else { continue }
      let seen: Text = """
        \(read.label) read \(value), but the acknowledged additions sum to \(acknowledged), and no combination \
        of the uncertain ones makes up the difference.
        """
      return .violated(Violation(Self.requirement, seen: seen))
    }
    return verdict
  }
}

extension History<CounterChecker.Input, Int> {
  /// The additions, and each client's last operation if that is a read and no addition starts after it.
  public var keepingOnlyFinalReads: Self {
    let lastAddition: Int = operations.last { $0.input != .read }?.call ?? .min
    let lastOfClient: [Int: Int] = Dictionary(operations.map { ($0.client, $0.id) }) { _, last in last }
    return History(self) { $0.input != .read || $0.call >= lastAddition && lastOfClient[$0.client] == $0.id }
  }
}
