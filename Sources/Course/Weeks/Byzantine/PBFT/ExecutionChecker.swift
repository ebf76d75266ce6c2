import Checkers
import LabKit

/// Checks what the service does as a whole: one order of execution, and the results that follow from it.
package struct ExecutionChecker {
  /// The longest history of any correct replica, with the replica that executed each request first.
  private var order: [(execution: PBFTExecution, replica: NodeID)] = []
  private var lengths: [NodeID: Int] = [:]

  /// Creates a checker that has seen no execution.
  package init() {}

  /// What a replica has executed, in order.
  func executed(by replica: NodeID) -> [PBFTExecution] {
    order.prefix(lengths[replica] ?? 0).map(\.execution)
  }

  /// Checks and notes an execution by a correct replica.
  package mutating func check(_ execution: PBFTExecution, by replica: NodeID) throws {
    let (index, request) = (lengths[replica] ?? 0, execution.request)
    lengths[replica] = index + 1
    let history = order.prefix(index).map(\.execution)
    if history.contains(where: {
      $0.request.client == request.client && $0.request.timestamp == request.timestamp
    }) {
      throw Violation(
        .once,
        seen: "\(replica) executed \(request) a second time, as s\(execution.sequence).",
        subjects: execution.subjects, at: [replica])
    }
    if let last = history.last, last.sequence >= execution.sequence {
      throw Violation(
        .order,
        seen: "\(replica) executed s\(execution.sequence) after s\(last.sequence).",
        subjects: execution.subjects, at: [replica])
    }
    guard index < order.count else { return order.append((execution, replica)) }
    let first = order[index]
    guard first.execution.request != request else { return }
    throw Violation(
      .order,
      seen:
        "As its request number \(index + 1), \(first.replica) executed \(first.execution.request) and \(replica) executed \(request).",
      subjects: execution.subjects + [Subject(.request, first.execution.request)],
      at: [replica, first.replica])
  }

  /// Checks the result that a client accepted for adding `amount`. No two requests of a run have the same amount.
  func check(total: Int, of amount: Int, at client: NodeID) throws {
    let amounts = order.map(\.execution.request.amount)
    guard let index = amounts.firstIndex(of: amount) else {
      throw Violation(
        .result,
        seen:
          "The client \(client) accepted the total \(total) for adding \(amount), which no correct replica has executed.",
        subjects: [Subject(.value, total)], at: [client])
    }
    let expected = amounts[...index].reduce(0, &+)
    guard total != expected else { return }
    throw Violation(
      .result,
      seen:
        "The client \(client) accepted the total \(total) for adding \(amount), but the correct total is \(expected).",
      subjects: [Subject(.value, total), Subject(.request, order[index].execution.request)], at: [client])
  }
}
