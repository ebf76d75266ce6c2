import Checkers

/// An acknowledged write that a read does not reflect. The broken requirement depends on what had to deliver the write:
/// overlapping quorums, read repair, anti-entropy, hinted handoff or a transfer.
struct MissedWrite {
  let write: VersionHistory.Write
  let read: VersionHistory.Read
  /// Whether the read returned a version that the write supersedes.
  let returnsSuperseded: Bool
  /// The finding, as a violation of R + W > N.
  let violation: Violation

  /// The violation of the requirement that applies, with what is known about it.
  func explained(in history: VersionHistory, changes: [MembershipChange]) -> Violation {
    if let repair = read.repairedBy { return unrepaired(by: history.reads[repair]) }
    let since = changes.filter {
      $0.openedMicroseconds <= read.returnMicroseconds
        && write.callMicroseconds <= $0.closedMicroseconds ?? .max
    }
    guard read.quorum != nil else {
      // A hint can be lost in any change, also in one that closed just before the write.
      return unconverged(history.key, after: since.last ?? changes.last)
    }
    return since.last { $0.mayMove(history.key) }.map { lost(history.key, in: $0) } ?? violation
  }

  private func unrepaired(by repair: VersionHistory.Read) -> Violation {
    var result = violation.citing(returnsSuperseded ? .readRepairSupersedes : .readRepair)
    let age = milliseconds(read.callMicroseconds - repair.returnMicroseconds)
    let probe: Text =
      """
      \(read.node) was read alone, \(age) after client \(repair.client)'s read through \
      \(repair.node) had returned \(repair.result).
      """
    result.seen = [result.seen, probe].joined(by: " ")
    result.expected =
      repair.node == read.node
      ? "\(read.node), which coordinated the earlier read, repairs its own record too"
      : "\(repair.node), which coordinated the earlier read, repairs \(read.node)"
    result.include(nodes: [repair.node])
    result.witnesses = [write.witness, repair.witness, read.witness]
    return result
  }

  private func unconverged(_ key: String, after change: MembershipChange?) -> Violation {
    var result =
      write.isSloppy
      ? violation.citing(returnsSuperseded ? .hintedHandoffSupersedes : .hintedHandoff)
      : violation.citing(returnsSuperseded ? .antiEntropySupersedes : .antiEntropy)
    let probe: Text = "\(read.node) was read alone, after the time allowed for convergence."
    result.seen = [result.seen, probe, coordinator, change?.description(for: key)].compactMap(\.self).joined(
      by: " ")
    result.include(nodes: [write.node].compactMap(\.self))
    return result
  }

  private func lost(_ key: String, in change: MembershipChange) -> Violation {
    let (owners, holders) = (change.newOwners(of: key), change.holders(of: key))
    var result = violation.citing(returnsSuperseded ? .jointQuorumSupersedes : .jointQuorum)
    result.witnesses = [write.witness, read.witness]
    let timing: Text
    if write.acknowledgedMicroseconds ?? .max > change.openedMicroseconds {
      timing = "The write overlapped that change."
      result.expected = "\(write.name) reaches W of the new replicas, directly or by a transfer"
    } else if read.callMicroseconds < change.closedMicroseconds ?? .max {
      timing = "The read began before that change was closed."
      result.expected =
        "the read finds \(write.name) on the old replicas, or every holder transfers it before it settles view \(change.view)"
    } else {
      result.requirement = returnsSuperseded ? .transferSupersedes : .transfer
      timing = "All nodes settled that view between the write and the read."
      let receivers: Text = owners.isEmpty ? "the key's new owner" : names(owners)
      result.expected =
        """
        every node that holds \(write.name) transfers it to \(receivers) before it settles view \
        \(change.view)
        """
      let replies = (holders.isEmpty ? [write.node].compactMap(\.self) : holders).compactMap { node in
        change.settledMicroseconds[node].map { Violation.Witness.event(node: node, microseconds: $0) }
      }
      result.witnesses.insert(contentsOf: replies, at: 1)
    }
    result.seen = [result.seen, coordinator, change.description(for: key), timing].compactMap(\.self).joined(
      by: " ")
    result.subjects.append(Subject(.view, change.view))
    result.nodes = owners
    result.include(nodes: [read.node, write.node].compactMap(\.self) + holders)
    return result
  }

  private var coordinator: Text? { write.node.map { "\(write.name) was written through \($0)." } }
}
