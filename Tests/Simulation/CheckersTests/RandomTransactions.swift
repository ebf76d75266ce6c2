import CheckerSupport
import Checkers

/// Small histories of a serial run in which some reads are stale, and a few are arbitrary.
struct RandomTransactions<Step: SimulatedStep> {
  var generator: Generator
  /// Whether each transaction is called after the previous one has returned or timed out.
  var isSequential: Bool = false

  mutating func next() -> [Transaction<Step>] {
    var clocks: [Int] = Array(repeating: 0, count: 1 + generator.below(4))
    let keys: Int = 1 + generator.below(3)
    var states: [[String: [Int]]] = [[:]]
    var transactions: [Transaction<Step>] = (0..<3 + generator.below(4)).map { id in
      let client: Int = generator.below(clocks.count)
      let call: Int = max(clocks[client], 4 * id)
      clocks[client] = call + 1 + generator.below(isSequential ? 3 : 14)
      var committed: [String: [Int]] = states[states.count - 1]
      var view: [String: [Int]] = generator.below(3) == 0 ? states[generator.below(states.count)] : committed
      let steps: [Step] = (0...generator.below(3)).map { index in
        let step: Step = Step.random(
          "k\(generator.below(keys))", 10 * id + index, reads: generator.below(2) == 0
        )
        .answered(by: view)
        _ = step.apply(to: &view)
        if step.written != nil { _ = step.apply(to: &committed) }
        return step
      }
      let outcome: TransactionOutcome = [.unknown, .aborted, .committed][min(2, generator.below(9))]
      if outcome == .committed || outcome == .unknown && generator.below(2) == 0 { states.append(committed) }
      return Transaction(
        id: id, client: client, call: call, return: clocks[client], steps: steps, outcome: outcome)
    }
    if generator.below(3) == 0 { corruptRead(in: &transactions) }
    return transactions
  }

  /// Lets one read return any of its key's values in any order, even aborted, intermediate, future or unwritten ones.
  private mutating func corruptRead(in transactions: inout [Transaction<Step>]) {
    let reader: Int = generator.below(transactions.count)
    guard let index = transactions[reader].steps.firstIndex(where: { $0.written == nil }) else { return }
    let read: Step = transactions[reader].steps[index]
    var values: [Int] = transactions.flatMap(\.steps).filter { $0.key == read.key }.compactMap(\.written)
    if generator.below(4) == 0 { values.append(-1) }
    values = values.filter { _ in generator.below(4) > 0 }
    if !values.isEmpty { values.swapAt(generator.below(values.count), generator.below(values.count)) }
    transactions[reader].steps[index] = read.answered(by: [read.key: values])
  }
}
