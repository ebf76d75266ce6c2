import Checkers
import LabKit
import Platform
import Runner
import Workloads

/// A service in a world with nodes of the course: how the judge asks nodes, and lets them fall and rise.
package final class ServiceRun {
  package static let log = NodeID.log.number

  package let trial: Trial
  /// The number of the student's node.
  package let service: Int
  /// The judge is a client of its own.
  private let client: Int
  private let answerMilliseconds: Int
  /// The week's requirement that a node answers every request.
  private let answered: Requirement
  private var strikes: [Int] = []

  package init(_ trial: Trial, service: Int, client: Int, answerMilliseconds: Int, answered: Requirement) {
    self.trial = trial
    self.service = service
    self.client = client
    self.answerMilliseconds = answerMilliseconds
    self.answered = answered
  }

  // MARK: Asking

  /// Asks a node that is up, and waits for its answer.
  ///
  /// - Parameter deadline: A time until which the node may take longer than usual, such as the end of a recovery period.
  package func ask<Reply: WireValue>(_ body: some WireValue, _ node: Int, untilMilliseconds deadline: Int = 0)
    throws -> Reply
  {
    try answer(
      to: trial.request(body, to: node, client: client, isStep: false), of: node,
      withinMilliseconds: max(answerMilliseconds, deadline - trial.nowMilliseconds))
  }

  /// Asks a node that is up many things at once, and waits for all answers.
  package func ask<Reply: WireValue>(each bodies: [some WireValue], _ node: Int) throws -> [Reply] {
    let requests = bodies.map { trial.request($0, to: node, client: client, isStep: false) }
    return try requests.map { try answer(to: $0, of: node, withinMilliseconds: answerMilliseconds) }
  }

  private func answer<Reply: WireValue>(to request: Int, of node: Int, withinMilliseconds limit: Int) throws
    -> Reply
  {
    _ = try trial.advance(
      until: { trial.replies[request] != nil }, withinMilliseconds: limit, stepMilliseconds: 1)
    guard let reply = trial.replies[request] else {
      throw Violation(
        answered,
        seen:
          "n\(node) must answer within \(limit) ms when there are no faults, but it did not.",
        nodes: [NodeID(node)])
    }
    return try Reply(wireBytes: reply.body)
  }

  /// All that is in the log of a topic, by partition.
  package func records(of topic: String) throws -> [[LogRecord]] {
    let polls = (0..<LogBounds.partitions).map {
      LogRequest.poll(Partition(topic, $0), from: 0, limit: 100_000)
    }
    return try ask(each: polls, Self.log).map { (reply: LogReply) in
      guard case .records(let records, _) = reply else { throw LabError("the log answered \(reply)") }
      return records
    }
  }

  /// Demands a verdict on the service, or on others as well.
  package func demand(_ verdict: Verdict, nodes: [Int]? = nil) throws {
    guard case .violated(var violation) = verdict else { return try trial.require(verdict) }
    if nodes != nil || violation.nodes.isEmpty { violation.nodes = (nodes ?? [service]).map { NodeID($0) } }
    try trial.require(.violated(violation))
  }

  // MARK: Faults

  /// Lets a node fall in the midst of a handler that asks for such an effect, after any number of its effects. `peer` is whom
  /// it sends to, if not anybody.
  package func strike(_ node: Int, at event: Watch.Event, to peer: Int? = nil, occurrence: Int) {
    strikes.append(trial.strike(node, at: event, to: peer, occurrence: occurrence))
  }

  /// Lets a node fall where it has said or written something and has more to write.
  package func strikeHalfway(_ node: Int) { strikes.append(trial.strikeHalfway(node)) }

  /// Lets a node fall in the next handler that asks for such an effect: what it writes first is written, and nothing follows.
  package func strikeAfterWrite(_ node: Int, at event: Watch.Event) {
    strikes.append(trial.strike(node, at: event, occurrence: 1) { hit, _ in hit.afterFirstWrite })
  }

  /// Lets the service fall between any two effects, soon.
  package func strikeService(
    within occurrences: Int, at events: [Watch.Event] = [.persisted, .sent, .replied]
  ) {
    strike(
      service, at: trial.choices.element(of: events), occurrence: trial.choices.next(in: 1...occurrences))
  }

  /// Lets the links between two nodes lose, double and delay what they carry.
  package func disturb(_ first: Int, _ second: Int) {
    trial.command(.setLink(from: first, to: second, .harsh))
    trial.command(.setLink(from: second, to: first, .harsh))
  }

  /// Boots whatever has fallen. Whoever was to fall and has not does not any more.
  package func raiseTheFallen() throws {
    try trial.endCrashes(planned: strikes)
    strikes = []
  }

  package func endFaults() throws {
    try trial.endFaults(restart: raiseTheFallen)
  }
}
