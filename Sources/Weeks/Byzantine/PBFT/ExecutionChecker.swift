import Checkers
import LabKit

/// Checks what the service does as a whole: one order of execution, and the results that follow from it.
struct ExecutionChecker {
  /// The longest history of any correct replica, with the replica that executed each request first.
  private var order: [(execution: PBFTExecution, replica: NodeID)] = []
  private var lengths: [NodeID: Int] = [:]

  mutating func check(_ execution: PBFTExecution, by replica: NodeID) throws {
    let (index, request) = (lengths[replica] ?? 0, execution.request)
    lengths[replica] = index + 1
    let history = order.prefix(index).map(\.execution)
    if history.contains(where: {
      $0.request.client == request.client && $0.request.timestamp == request.timestamp
    }) {
      throw ByzantineRule.once.violation(
        "\(replica) executed \(request) a second time, as s\(execution.sequence).")
    }
    if let last = history.last, last.sequence >= execution.sequence {
      throw ByzantineRule.order.violation(
        "\(replica) executed s\(execution.sequence) after s\(last.sequence).")
    }
    guard index < order.count else { return order.append((execution, replica)) }
    let first = order[index]
    guard first.execution.request != request else { return }
    throw ByzantineRule.order.violation(
      "As its request number \(index + 1), \(first.replica) executed \(first.execution.request) and \(replica) executed \(request)."
    )
  }

  /// Checks the result that a client accepted for adding `amount`. No two requests of a run have the same amount.
  func check(total: Int, of amount: Int, at client: NodeID) throws {
    let amounts = order.map(\.execution.request.amount)
    guard let index = amounts.firstIndex(of: amount) else {
      throw ByzantineRule.result.violation(
        "The client \(client) accepted the total \(total) for adding \(amount), which no correct replica has executed."
      )
    }
    let expected = amounts[...index].reduce(0, &+)
    guard total != expected else { return }
    throw ByzantineRule.result.violation(
      "The client \(client) accepted the total \(total) for adding \(amount), but the correct total is \(expected)."
    )
  }
}
