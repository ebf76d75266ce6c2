import Checkers
import LabKit

/// Checks that each message of a correct replica is justified by the messages that it can have received.
///
/// A bug in a quorum seldom changes the order of execution, but it always shows here first.
package struct MessageChecker {
  private struct Slot: Hashable {
    let replica: NodeID
    let view: Int
    let sequence: Int
  }

  let group: ReplicaGroup
  /// The highest view that a correct replica has asked for, by replica.
  private(set) var requestedViews: [NodeID: Int] = [:]
  private(set) var proposed: Set<PBFT.Assignment> = []
  private var prepares: Votes<PBFT.Assignment> = Votes()
  private var commits: Votes<PBFT.Assignment> = Votes()
  private var accepted: [Slot: PBFT.Digest] = [:]
  private(set) var ownCommits: [NodeID: [PBFT.Assignment]] = [:]
  /// The assignments of each valid new-view message, by view.
  private(set) var starts: [Int: [[PBFT.Assignment]]] = [0: [[]]]
  /// The last valid request of each client.
  private(set) var requests: [NodeID: PBFT.Request] = [:]
  private(set) var invalid: InvalidMessages = InvalidMessages()

  /// Creates a checker that has seen no message.
  package init(_ group: ReplicaGroup) { self.group = group }

  /// Whether a correct replica has sent a pre-prepare or a prepare for an assignment.
  func hasVoted(_ replica: NodeID, for assignment: PBFT.Assignment) -> Bool {
    accepted[Slot(replica: replica, view: assignment.view, sequence: assignment.sequence)]
      == assignment.digest
  }

  /// Notes a message. A correct node's counts as sent to all, and has no `receivers`.
  package mutating func note(_ message: PBFTMessage, from sender: NodeID, to receivers: [NodeID]? = nil) {
    switch message {
    case .prePrepare(let proposal):
      if group.isValid(proposal) {
        proposed.insert(proposal.assignment.content)
      } else {
        invalid.prePrepares.append((proposal, sender))
      }
    case .prepare(let vote): if vote.isValid { prepares.add(vote.content, by: vote.signer, to: receivers) }
    case .commit(let assignment): commits.add(assignment, by: sender, to: receivers)
    case .newView(let news):
      guard sender == group.primary(of: news.view), group.isValid(news) else {
        return invalid.newViews.append((news, sender, receivers))
      }
      starts[news.view, default: []].append(news.prePrepares.map(\.assignment.content))
      proposed.formUnion(news.prePrepares.map(\.assignment.content))
    case .request(let request):
      if request.isValid, request.signer == sender, request.content.client == sender {
        requests[sender] = request.content
      }
    case .viewChange(let vote):
      // A replica that is still in the old view may use the messages in a certificate.
      for certificate in vote.content.certificates {
        if group.isValid(certificate.prePrepare) { proposed.insert(certificate.assignment) }
        for prepare in certificate.prepares { note(.prepare(prepare), from: sender, to: receivers) }
      }
    case .reply: break
    }
  }

  /// Checks and notes a message of a correct node.
  package mutating func check(_ message: PBFTMessage, from sender: NodeID) throws {
    switch message {
    case .prePrepare(let proposal) where proposal.assignment.signer == sender:
      guard group.isValid(proposal) else {
        throw Violation(
          .validProposal.headed("Only valid pre-prepares are sent"),
          seen:
            "\(sender) sent the invalid pre-prepare (\(proposal.assignment.content)): \(group.flaw(in: proposal)).",
          subjects: proposal.assignment.content.subjects, at: [sender])
      }
      try checkVote(for: proposal.assignment.content, by: sender)
    case .prepare(let vote) where vote.signer == sender:
      try checkVote(for: vote.content, by: sender)
      guard proposed.contains(vote.content) || sender == group.primary(of: vote.content.view) else {
        throw invalid.unproposed(vote.content, preparedBy: sender, in: group)
      }
    case .commit(let assignment): try checkCommit(of: assignment, by: sender)
    case .viewChange(let vote) where vote.signer == sender: try checkViewChange(vote.content, by: sender)
    case .newView(let news) where sender == group.primary(of: news.view):
      guard group.isValid(news) else {
        let flaw = group.flaw(in: news, from: sender)
        throw Violation(
          flaw.requirement,
          seen: "\(sender) sent an invalid new-view message for view \(news.view): \(flaw.text).",
          subjects: flaw.assignment?.subjects ?? [Subject(.view, news.view)], at: [sender] + flaw.signers)
      }
    // A replica may forward what others have signed.
    case .request, .reply, .prePrepare, .prepare, .viewChange, .newView: break
    }
    note(message, from: sender)
  }

  /// Checks that a replica can have seen a quorum of commits for what it executes.
  func check(_ execution: PBFTExecution, by replica: NodeID) throws {
    let voters =
      starts.keys.sorted().map { view in
        commits.voters(
          for: PBFT.Assignment(view: view, sequence: execution.sequence, digest: execution.request.digest),
          knownTo: replica)
      }.max { $0.count < $1.count } ?? []
    guard voters.count < group.quorum else { return }
    throw Violation(
      .committed,
      seen:
        "\(replica) executed \(execution.request) as s\(execution.sequence). That needs \(group.quorum) commits, but it can have had only those of \(voters.sorted()).",
      subjects: execution.subjects, at: [replica])
  }

  private mutating func checkVote(for assignment: PBFT.Assignment, by sender: NodeID) throws {
    try checkView(of: assignment, by: sender)
    guard let starts = starts[assignment.view] else {
      throw invalid.unstartedView(of: assignment, votedBy: sender, in: group)
    }
    guard starts.contains(where: { assignment.sequence > $0.count || $0.contains(assignment) }) else {
      let assigned = starts.last?.first { $0.sequence == assignment.sequence }
      throw Violation(
        .carriedAssignments, expected: assigned.map { "a vote for (\($0))" },
        seen:
          "\(sender) voted for (\(assignment)), but the new-view message gives that sequence number to another request.",
        subjects: assignment.subjects, at: [sender])
    }
    let slot = Slot(replica: sender, view: assignment.view, sequence: assignment.sequence)
    if let earlier = accepted.updateValue(assignment.digest, forKey: slot), earlier != assignment.digest {
      throw Violation(
        .oneAssignment,
        seen:
          "\(sender) voted for (\(assignment)) after it had voted for \(earlier) with the same view and sequence number.",
        subjects: assignment.subjects, at: [sender])
    }
  }

  private func checkView(of assignment: PBFT.Assignment, by sender: NodeID) throws {
    guard let requested = requestedViews[sender], requested > assignment.view else { return }
    throw Violation(
      .leftView,
      seen: "\(sender) voted for (\(assignment)) after it had asked for view \(requested).",
      subjects: assignment.subjects, at: [sender])
  }

  private mutating func checkCommit(of assignment: PBFT.Assignment, by sender: NodeID) throws {
    try checkView(of: assignment, by: sender)
    let backups = prepares.voters(for: assignment, knownTo: sender).subtracting([
      group.primary(of: assignment.view)
    ])
    guard backups.count >= 2 * group.maxFaulty else {
      throw Violation(
        .prepared,
        seen:
          "\(sender) sent a commit for (\(assignment)). That needs the prepares of \(2 * group.maxFaulty) backups, but it can have had only those of \(backups.sorted()).",
        subjects: assignment.subjects, at: [sender])
    }
    ownCommits[sender, default: []].append(assignment)
  }

  private mutating func checkViewChange(_ vote: PBFT.ViewChange, by sender: NodeID) throws {
    requestedViews[sender] = max(vote.view, requestedViews[sender] ?? 0)
    if let certificate = vote.certificates.first(where: { !group.isValid($0) }) {
      let assignment = certificate.prePrepare.assignment.content
      throw Violation(
        .validCertificates,
        seen:
          "\(sender) asked for view \(vote.view) with an invalid certificate for (\(assignment)): \(group.flaw(in: certificate)).",
        subjects: assignment.subjects, at: [sender])
    }
    let shown = vote.certificates.map(\.prePrepare.assignment.content)
    for commit in ownCommits[sender] ?? []
    where commit.view < vote.view
      && !shown.contains(where: { $0.sequence == commit.sequence && $0.view >= commit.view })
    {
      throw Violation(
        .certificates,
        seen:
          "\(sender) had sent a commit for (\(commit)), but asked for view \(vote.view) without that certificate or a newer one.",
        subjects: commit.subjects, at: [sender])
    }
  }
}
