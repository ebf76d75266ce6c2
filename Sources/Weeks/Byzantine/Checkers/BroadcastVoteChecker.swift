import Checkers
import LabKit
import Runner

/// Checks that each echo, ready and delivery of a correct node is justified by the messages that it can have received.
///
/// A wrong threshold causes a wrong delivery only in a few runs, but it shows here in most. The violation is reported at the
/// end of the run, because a wrong delivery in the same run explains the bug better.
struct BroadcastVoteChecker {
  private struct Slot: Hashable {
    let node: NodeID
    let id: BroadcastID
    let kind: String
  }

  private let size: Int
  private let isReliable: Bool
  /// The origin's initial message and a ready count as echoes too, because correct designs may treat them so.
  private var echoes: Votes<BroadcastValue> = Votes()
  private var readies: Votes<BroadcastValue> = Votes()
  /// The value of each correct node's first message of a kind.
  private var firstValues: [Slot: String] = [:]
  private var firstViolation: Violation?

  private var maxFaulty: Int { (size - 1) / 3 }
  private var echoQuorum: Int { (size + maxFaulty) / 2 + 1 }

  init(size: Int, isReliable: Bool) {
    self.size = size
    self.isReliable = isReliable
  }

  /// Notes a message. A correct node's counts as sent to all, and has no `receivers`.
  mutating func note(_ message: BroadcastMessage, from sender: NodeID, to receivers: [NodeID]? = nil) {
    let vote = message.vote
    if case .initial = message, sender != vote.id.origin { return }
    echoes.add(vote, by: sender, to: receivers)
    if case .ready = message { readies.add(vote, by: sender, to: receivers) }
  }

  /// Checks a correct node's message or delivery, and ignores other events.
  mutating func observe(_ event: TraceEvent) throws {
    guard firstViolation == nil, case .output(let body) = event.kind else { return }
    let node = NodeID(event.node)
    switch try Observation<BroadcastValue, BroadcastMessage>(wireBytes: body) {
    case .output(let delivered): firstViolation = unjustifiedDelivery(of: delivered, by: node)
    case .sent(let message):
      firstViolation = secondValue(in: message, from: node) ?? unjustified(message, from: node)
      note(message, from: node)
    }
    firstViolation?.witnesses = [.event(node: node, microseconds: event.microseconds)]
  }

  /// Throws the first violation, and requires every correct node to have voted for what correct origins have broadcast.
  func requireValidVotes(for requested: [BroadcastValue], among correct: [NodeID]) throws {
    if let firstViolation { throw firstViolation }
    for request in requested {
      let origin = request.id.origin
      let voters = echoes.voters(for: request, knownTo: origin)
      guard let node = correct.first(where: { !voters.contains($0) }) else { continue }
      throw Violation(
        .everyNodeEchoes,
        seen: "\(node) never echoed \"\(request.value)\" for \(request.id), although \(origin) is correct.",
        subjects: request.subjects, at: [node, origin])
    }
  }

  private mutating func secondValue(in message: BroadcastMessage, from node: NodeID) -> Violation? {
    if case .initial = message { return nil }
    let vote = message.vote
    let slot = Slot(node: node, id: vote.id, kind: message.kind)
    guard let first = firstValues.updateValue(vote.value, forKey: slot), first != vote.value else {
      return nil
    }
    return Violation(
      .oneValue,
      seen:
        "\(node) sent \(message.kind) messages for \(vote.id) with two values: \"\(first)\" and \"\(vote.value)\".",
      subjects: vote.subjects + [Subject(.value, first)], at: [node])
  }

  private func unjustified(_ message: BroadcastMessage, from node: NodeID) -> Violation? {
    let vote = message.vote
    let (echoers, readySenders) = senders(of: vote, knownTo: node)
    switch message {
    case .initial: return nil
    case .echo:
      let hasCorrectSupporter = echoers.subtracting([node]).count > maxFaulty
      guard !echoers.contains(vote.id.origin), !hasCorrectSupporter else { return nil }
      return Violation(
        .echoFromOrigin,
        seen:
          "\(node) echoed \"\(vote.value)\" for \(vote.id), but the origin \(vote.id.origin) had not sent it that value.",
        subjects: vote.subjects, at: [node])
    case .ready:
      guard isReliable, !canRuleOutOtherValues(than: vote, at: node) else { return nil }
      return Violation(
        .readyQuorum,
        seen: """
          \(node) sent ready with "\(vote.value)" for \(vote.id). That needs \(echoQuorum) echoes or the readies \
          of \(maxFaulty + 1) other nodes, but it can have had at most \(echoers.count) and \(readySenders.count - 1).
          """, subjects: vote.subjects, at: [node])
    }
  }

  private func unjustifiedDelivery(of vote: BroadcastValue, by node: NodeID) -> Violation? {
    let (echoers, readySenders) = senders(of: vote, knownTo: node)
    guard isReliable else {
      guard !canRuleOutOtherValues(than: vote, at: node) else { return nil }
      return Violation(
        .echoQuorum,
        seen: """
          \(node) delivered "\(vote.value)" for \(vote.id). That needs \(echoQuorum) echoes, but it can have had \
          only those of \(echoers.sorted()).
          """, subjects: vote.subjects, at: [node])
    }
    // In both cases the other correct nodes will deliver too, however many readies this node has.
    let isFromCorrectQuorum = echoers.count >= echoQuorum + maxFaulty
    guard node != vote.id.origin, !isFromCorrectQuorum, readySenders.count <= 2 * maxFaulty else {
      return nil
    }
    return Violation(
      .deliveryQuorum,
      seen: """
        \(node) delivered "\(vote.value)" for \(vote.id). That needs \(2 * maxFaulty + 1) readies, but it can \
        have had only those of \(readySenders.sorted()).
        """, subjects: vote.subjects, at: [node])
  }

  /// A correct origin needs no votes to know its own value.
  private func canRuleOutOtherValues(than vote: BroadcastValue, at node: NodeID) -> Bool {
    let (echoers, readySenders) = senders(of: vote, knownTo: node)
    return node == vote.id.origin || echoers.count >= echoQuorum
      || readySenders.subtracting([node]).count > maxFaulty
  }

  /// Both sets include the node itself.
  private func senders(of vote: BroadcastValue, knownTo node: NodeID)
    -> (echoes: Set<NodeID>, readies: Set<NodeID>)
  {
    (echoes.voters(for: vote, knownTo: node), readies.voters(for: vote, knownTo: node))
  }
}

extension BroadcastMessage {
  fileprivate var vote: BroadcastValue {
    switch self {
    case .initial(let id, let value), .echo(let id, let value), .ready(let id, let value):
      BroadcastValue(id, value: value)
    }
  }
}
