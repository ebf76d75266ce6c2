import Checkers
import LabKit

/// Finds the step of the protocol at which a request is stuck, and the replicas that have not taken it.
package struct StallDiagnosis {
  /// A step that is missing, with the replicas that should have taken it first.
  package struct Stall {
    let text: Text
    let subjects: [Subject]
    let nodes: [NodeID]
  }

  /// How soon a client has its result if every message takes the longest delay.
  static let slowProgressSeconds: Int = 300

  private let messages: MessageChecker
  private let executions: ExecutionChecker
  private let correct: [NodeID]

  private var group: ReplicaGroup { messages.group }
  /// The last view that has started.
  private var view: Int { messages.starts.keys.max() ?? 0 }
  private var primary: NodeID { group.primary(of: view) }
  /// The sequence number after the last that f + 1 correct replicas have executed, which is what a client needs.
  private var nextSequence: Int {
    let reached = correct.map { executions.executed(by: $0).last?.sequence ?? 0 }.sorted(by: >)
    return (reached.dropFirst(group.maxFaulty).first ?? 0) + 1
  }

  /// Creates a diagnosis from what the checkers have seen of the correct replicas.
  package init(_ messages: MessageChecker, _ executions: ExecutionChecker, correct: [NodeID]) {
    self.messages = messages
    self.executions = executions
    self.correct = correct
  }

  /// The violation for a client that has no result for adding an amount.
  ///
  /// - Parameter isDistracted: Whether the faulty replicas kept sending messages during the wait.
  package func violation(client: NodeID, amount: Int, isDistracted: Bool = false) -> Violation {
    var stalls = stalls(client: client, amount: amount)
    let lastView = max(view, messages.requestedViews.values.max() ?? 0)
    if isDistracted, !correct.contains(group.primary(of: lastView)) {
      let text: Text = """
        Check that a repeated message, or a pre-prepare that executes no waiting request, does not restart the \
        timer.
        """
      stalls.append(Stall(text: text, subjects: [], nodes: []))
    }
    let symptom: Text = """
      The client \(client) has no result for adding \(amount) after \(ByzantineBounds.progressSeconds) s on a \
      fast network.
      """
    return Violation(
      .progress, seen: ([symptom] + stalls.map(\.text)).joined(by: " "),
      subjects: stalls.first?.subjects ?? [], at: stalls.flatMap(\.nodes) + [client])
  }

  /// The violation for a client that has no result while every message takes the longest delay.
  func slowViolation(client: NodeID) -> Violation {
    let lastView = max(view, messages.requestedViews.values.max() ?? 0)
    return Violation(
      .growingTimeout,
      seen: """
        The client \(client) has no result after \(Self.slowProgressSeconds) s in which every message took \
        \(ByzantineBounds.maxDelayMilliseconds) ms. No replica is faulty, and they have reached view \(lastView).
        """, subjects: [Subject(.view, lastView)], at: correct + [client])
  }

  /// The step of the current view that keeps a replica from executing the clients' requests; nil if there is none.
  package func stall(of replica: NodeID) -> Stall? {
    messages.requests.sorted { $0.key < $1.key }.lazy.compactMap { _, request in
      let behind = replicas(without: request)
      return behind.contains(replica) ? normalCase(of: request, behind: behind) : nil
    }.first
  }

  private func replicas(without request: PBFT.Request) -> [NodeID] {
    correct.filter { !executions.executed(by: $0).map(\.request).contains(request) }
  }

  private func stalls(client: NodeID, amount: Int) -> [Stall] {
    guard let request = messages.requests[client], request.amount == amount else {
      return [
        Stall(
          text: "It has sent no valid request for that amount.", subjects: [Subject(.value, amount)],
          nodes: [])
      ]
    }
    let behind = replicas(without: request)
    let done = correct.filter { !behind.contains($0) }
    if done.count > group.maxFaulty,
      let execution = executions.executed(by: done[0]).first(where: { $0.request == request })
    {
      let text: Text = """
        \(done.text) executed \(request) as s\(execution.sequence), so either their replies are missing or \
        wrong, or the client did not accept them.
        """
      return [
        Stall(text: text, subjects: execution.subjects + [Subject(.view, view)], nodes: [client] + done)
      ]
    }
    let stall = normalCase(of: request, behind: behind)
    let views = Set(messages.proposed.filter { $0.digest == request.digest }.map(\.view))
    // After so many views the timeout is long, and the next view change is probably not due yet.
    if let stall, views.count > 3 {
      let text: Text = "Correct primaries proposed the request in \(views.count) views without success."
      return [stall, Stall(text: text, subjects: [], nodes: [])]
    }
    return [stall, viewChange(for: request)].compactMap { $0 }
  }

  /// Why the last view did not execute the request; nil if its primary is faulty.
  private func normalCase(of request: PBFT.Request, behind: [NodeID]) -> Stall? {
    guard correct.contains(primary) else { return nil }
    let proposals = messages.proposed.filter { $0.view == view }
      .sorted { ($0.sequence, $0.description) < ($1.sequence, $1.description) }
    var sequence = nextSequence
    while let assignment = proposals.first(where: { $0.sequence == sequence }) {
      if let stall = missingVotes(for: assignment) { return stall }
      if assignment.digest == request.digest {
        return Stall(
          text: "A quorum sent commits for (\(assignment)), but \(behind.text) did not execute it.",
          subjects: assignment.subjects, nodes: behind)
      }
      sequence += 1
    }
    let missing = PBFT.Assignment(view: view, sequence: sequence, digest: request.digest)
    guard let own = proposals.last(where: { $0.digest == request.digest }) else {
      return Stall(
        text: "\(primary), the primary of view \(view), did not propose \(request) in that view.",
        subjects: missing.subjects, nodes: [primary])
    }
    return own.sequence < sequence
      ? Stall(
        text: "\(behind.text) skipped (\(own)) without executing it.", subjects: own.subjects, nodes: behind)
      : Stall(
        text: "The primary \(primary) proposed (\(own)), but left a gap at s\(sequence).",
        subjects: missing.subjects, nodes: [primary])
  }

  private func missingVotes(for assignment: PBFT.Assignment) -> Stall? {
    let uncommitted = correct.filter { !messages.ownCommits[$0, default: []].contains(assignment) }
    guard correct.count - uncommitted.count < group.quorum else { return nil }
    let unprepared = correct.filter { $0 != primary && !messages.hasVoted($0, for: assignment) }
    return unprepared.isEmpty
      ? Stall(
        text:
          "Every correct backup sent a prepare for (\(assignment)), but \(uncommitted.text) sent no commit.",
        subjects: assignment.subjects, nodes: uncommitted)
      : Stall(
        text:
          "The primary \(primary) sent the pre-prepare (\(assignment)), but \(unprepared.text) sent no prepare for it.",
        subjects: assignment.subjects, nodes: unprepared + [primary])
  }

  /// Why no later view has started; nil if the primary is correct and no replica has asked for one.
  private func viewChange(for request: PBFT.Request) -> Stall? {
    let target = max(view, messages.requestedViews.values.max() ?? 0)
    let leader = group.primary(of: target)
    let subjects = [Subject(.view, target), Subject(.request, request), Subject(.entry, nextSequence)]
    let asking = correct.filter { messages.requestedViews[$0] == target }
    if target > view, asking.count < group.quorum {
      let others = correct.filter { !asking.contains($0) }
      return Stall(
        text: "\(asking.text) asked for view \(target), but \(others.text) did not.", subjects: subjects,
        nodes: others + asking)
    }
    guard correct.contains(leader) else {
      return Stall(
        text:
          "\(leader), the primary of view \(target), is faulty, but no correct replica asked for a later view.",
        subjects: subjects, nodes: correct)
    }
    guard target > view else { return nil }
    return Stall(
      text: "\(asking.text) asked for view \(target), but its primary \(leader) sent no new-view message.",
      subjects: subjects, nodes: [leader])
  }
}
