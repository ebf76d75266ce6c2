import Checkers
import LabKit

/// Checks what the service does as a whole: one order of execution, and the results that follow from it.
package struct ExecutionChecker {
  /// The longest history of any correct replica, with the replica that executed each request first.
  private var order: [(execution: PBFTExecution, replica: NodeID)] = []
  private var lengths: [NodeID: Int] = [:]
  /// The amounts that each client was asked to add, in order.
  private var amounts: [NodeID: [Int]] = [:]

  /// Creates a checker that has seen no execution.
  package init() {}

  /// What a replica has executed, in order.
  func executed(by replica: NodeID) -> [PBFTExecution] {
    order.prefix(lengths[replica] ?? 0).map(\.execution)
  }

  /// Notes that a client was asked to add an amount.
  package mutating func note(amount: Int, askedOf client: NodeID) {
    amounts[client, default: []].append(amount)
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
        .order.headed("A replica executes in sequence number order"),
        seen: "\(replica) executed s\(execution.sequence) after s\(last.sequence).",
        subjects: execution.subjects, at: [replica])
    }
    guard index < order.count else {
      order.append((execution, replica))
      return try checkWasAsked(execution, by: replica)
    }
    let first = order[index]
    guard first.execution.request != request else { return }
    throw Violation(
      .order,
      seen:
        "As its request number \(index + 1), \(first.replica) executed \(first.execution.request) and \(replica) executed \(request).",
      subjects: execution.subjects + [Subject(.request, first.execution.request)],
      at: [replica, first.replica])
  }

  /// Checks a correct replica's reply, whose receiver is not known.
  ///
  /// It may answer an outdated request with the stored total of a later one, because the client ignores that.
  package func checkReply(timestamp: Int, total: Int, from replica: NodeID) throws {
    var sum = 0
    for (execution, _) in order.prefix(lengths[replica] ?? 0) {
      sum &+= execution.request.amount
      if sum == total, execution.request.timestamp >= timestamp { return }
    }
    throw Violation(
      .reply,
      seen: """
        \(replica) replied with the total \(total) for timestamp \(timestamp), but it has executed no request with \
        that timestamp that gave this total.
        """, subjects: [Subject(.value, total)], at: [replica])
  }

  /// Checks that every correct replica has executed as much as any other.
  package func checkAllExecuted(by replicas: [NodeID]) throws {
    for replica in replicas {
      guard let (execution, first) = order.dropFirst(lengths[replica] ?? 0).first else { continue }
      throw Violation(
        .everyReplicaExecutes,
        seen: "\(first) executed \(execution.request) as s\(execution.sequence), but \(replica) never did.",
        subjects: execution.subjects, at: [replica, first])
    }
  }

  /// Checks the result that a client accepted for its latest request, which adds `amount`.
  package func check(total: Int, of amount: Int, at client: NodeID) throws {
    let earlier = amounts[client, default: []].dropLast().count { $0 == amount }
    guard let index = indices(adding: amount, for: client).dropFirst(earlier).first else {
      throw Violation(
        .result,
        seen:
          "The client \(client) accepted the total \(total) for adding \(amount), which no correct replica has executed.",
        subjects: [Subject(.value, total)], at: [client])
    }
    let expected = order[...index].reduce(0) { $0 &+ $1.execution.request.amount }
    guard total != expected else { return }
    throw Violation(
      .result,
      seen:
        "The client \(client) accepted the total \(total) for adding \(amount), but the correct total is \(expected).",
      subjects: [Subject(.value, total), Subject(.request, order[index].execution.request)], at: [client])
  }

  /// A client that retries with a new timestamp has one amount added twice.
  private func checkWasAsked(_ execution: PBFTExecution, by replica: NodeID) throws {
    let (client, amount) = (execution.request.client, execution.request.amount)
    let executed = indices(adding: amount, for: client)
    guard let asked = amounts[client]?.count(where: { $0 == amount }), asked > 0, executed.count > asked
    else {
      return
    }
    let earlier = order[executed[asked - 1]].execution.request
    throw Violation(
      .once.headed(
        "A client's retry keeps its timestamp",
        rule: """
          A client resends a request with the same timestamp, because only the timestamp shows the \
          repetition.
          """),
      seen: """
        \(replica) executed \(earlier) and \(execution.request), which the client \(client) sent for the same \
        operation. A retry must keep its timestamp.
        """, subjects: execution.subjects + [Subject(.request, earlier)], at: [client, replica])
  }

  private func indices(adding amount: Int, for client: NodeID) -> [Int] {
    order.indices.filter {
      order[$0].execution.request.client == client && order[$0].execution.request.amount == amount
    }
  }
}
