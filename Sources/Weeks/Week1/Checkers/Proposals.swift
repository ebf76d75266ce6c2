import Checkers
import LabKit

/// The commands that clients proposed, and what the nodes replied to them.
struct Proposals {
  private struct Pending {
    let command: UInt64
    let node: Int
    /// How often the node had stopped being the leader when the proposal was sent.
    let stepDowns: Int
  }

  private let extraChecks: Set<ExtraCheck>
  private var proposed: Set<UInt64> = []
  /// By command id. A service chooses the payloads of its clients' commands, so those are unknown.
  private var payloads: [UInt64: [UInt8]] = [:]
  /// By request number.
  private var pending: [Int: Pending] = [:]
  /// The node that rejected each rejected command.
  private var rejections: [UInt64: Int] = [:]
  private var acceptances: [UInt64: (node: Int, index: Int, term: Int)] = [:]
  private var stepDowns: [Int: Int] = [:]

  init(extraChecks: Set<ExtraCheck>) { self.extraChecks = extraChecks }

  mutating func add(_ command: Command, to node: Int, request: Int) {
    proposed.insert(command.id)
    if extraChecks.contains(.payloads) { payloads[command.id] = command.payload }
    pending[request] = Pending(command: command.id, node: node, stepDowns: stepDowns[node] ?? 0)
  }

  /// Allows a command that a service's client has brought in.
  mutating func expect(_ command: UInt64) { proposed.insert(command) }

  mutating func noteStepDown(of node: Int) { stepDowns[node, default: 0] += 1 }

  /// Checks a node's first reply to a request, if that is a proposal.
  mutating func check(reply body: [UInt8], to request: Int, isLeader: Bool) throws {
    guard let proposal = pending.removeValue(forKey: request) else { return }
    guard case .accepted(let index, let term) = try RaftReply(wireBytes: body) else {
      rejections[proposal.command] = proposal.node
      return
    }
    if extraChecks.contains(.acceptedIndices) { acceptances[proposal.command] = (proposal.node, index, term) }
    guard !isLeader, proposal.stepDowns == stepDowns[proposal.node] ?? 0 else { return }
    throw Violation(
      .everyProposalGetsReply.headed(
        "Only a leader accepts proposals", rule: "Only a leader may reply `.accepted`."),
      seen: "n\(proposal.node) accepted a proposal, but has not been the leader since it arrived.",
      nodes: [NodeID(proposal.node)])
  }

  func check(applied command: Command, at index: Int, term: Int, by node: Int) throws(Violation) {
    guard proposed.contains(command.id) else {
      throw Violation(unproposed: command.id, appliedAt: index, by: node)
    }
    if let payload = payloads[command.id], payload != command.payload {
      let equalBytes = zip(payload, command.payload).prefix { $0 == $1 }.count
      throw Violation(
        .onlyProposedCommandsAreApplied.headed(
          "A command keeps its payload", rule: "Every node must apply a command with its whole payload."),
        seen: """
          n\(node) applied the command at index \(index) with a payload of \(command.payload.count) bytes. \
          It was proposed with \(payload.count) bytes, and the two differ from offset \(equalBytes).
          """,
        subjects: [Subject(.entry, index)], nodes: [NodeID(node)])
    }
    if let accepted = acceptances[command.id], (accepted.index, accepted.term) != (index, term) {
      throw Violation(
        .everyProposalGetsReply.headed(
          "The reply names the command's entry",
          rule: "`.accepted` must have the index and the term of the command's entry."),
        seen: """
          n\(accepted.node) accepted a command at index \(accepted.index) in term \(accepted.term), but its entry \
          has index \(index) and term \(term).
          """,
        subjects: [Subject(.entry, index)], nodes: [NodeID(accepted.node)])
    }
    guard let rejecting = rejections[command.id] else { return }
    throw Violation(
      .everyProposalGetsReply.headed(
        "A rejected proposal is never applied", rule: "A rejected command must not be appended."),
      seen: "n\(rejecting) rejected a proposal, but n\(node) applied its command at index \(index).",
      subjects: [Subject(.entry, index)], nodes: [NodeID(rejecting)])
  }
}
