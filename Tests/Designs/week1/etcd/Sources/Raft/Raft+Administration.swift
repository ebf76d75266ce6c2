import LabKit

/// Membership changes and leadership transfer.
extension Raft {
  struct Transfer: Hashable, Sendable {
    let target: NodeID
    var ticksLeft: Int = Raft.electionTicks
  }

  /// Whether the node is not a member, and knows that this is committed.
  var isRemoved: Bool { !members.contains(id) && log.lastChangeIndex <= committed }

  /// Starts a membership change or a leadership transfer, if this node is the leader.
  public mutating func administer(
    _ request: AdminRequest, replyTo token: Token, _ context: inout Context<Self>
  ) {
    guard role == .leader else { return context.reply(.notLeader(hint: leader), to: token) }
    guard transfer == nil else { return context.reply(.refused, to: token) }
    let isAccepted =
      switch request {
      case .add(let node): changeMembers(to: Set(members).union([node]), &context)
      case .remove(let node): changeMembers(to: Set(members).subtracting([node]), &context)
      case .transfer(let node): startTransfer(to: node, &context)
      }
    context.reply(isAccepted ? .accepted(index: log.lastIndex, term: term) : .refused, to: token)
  }

  func continueTransfer(_ context: inout Context<Self>) {
    guard let target = transfer?.target, progress[target]?.match == log.lastIndex else { return }
    context.send(.timeoutNow(term: term), to: target)
  }

  private mutating func startTransfer(to target: NodeID, _ context: inout Context<Self>) -> Bool {
    guard peers.contains(target) else { return target == id }
    transfer = Transfer(target: target)
    continueTransfer(&context)
    return true
  }

  private mutating func changeMembers(to wanted: Set<NodeID>, _ context: inout Context<Self>) -> Bool {
    guard hasCommittedInTerm, log.lastChangeIndex <= committed, !wanted.isEmpty else { return false }
    guard wanted != Set(members) else { return true }
    progress = progress.filter { wanted.contains($0.key) }
    for node in wanted.subtracting(members) {
      progress[node] = Progress(next: log.lastIndex + 1, isActive: true)
    }
    replicate(LogEntry(term: term, members: wanted.sorted()), &context)
    return true
  }
}
