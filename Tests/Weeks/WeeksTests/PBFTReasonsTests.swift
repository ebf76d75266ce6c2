import Checkers
import Curriculum
@_spi(Adversary) import LabKit
import Testing
import Weeks

/// Four replicas and the client n5. The primary of view 0 is n1, and that of view 1 is n2.
@Suite("The reasons that the PBFT checkers give")
final class PBFTReasonsTests {
  private var messages: MessageChecker = MessageChecker(ReplicaGroup(size: 4))
  private var executions: ExecutionChecker = ExecutionChecker()
  private let request: Signed<PBFT.Request> = Signed(
    PBFT.Request(client: NodeID(5), timestamp: 1, amount: 11), by: NodeID(5))

  private func vote(_ signer: Int, view: Int = 0, isValid: Bool = true) -> Signed<PBFT.Assignment> {
    Signed(
      PBFT.Assignment(view: view, sequence: 1, digest: request.content.digest), by: NodeID(signer),
      isValid: isValid)
  }

  private func proposal(view: Int) -> PBFT.PrePrepare {
    PBFT.PrePrepare(vote(view + 1, view: view), request: request)
  }

  private func change(
    _ signer: Int, view: Int = 1, prepares: [Signed<PBFT.Assignment>]? = nil, isValid: Bool = true
  ) -> Signed<PBFT.ViewChange> {
    let certificates = prepares.map { [PBFT.Certificate(proposal(view: 0), prepares: $0)] } ?? []
    return Signed(
      PBFT.ViewChange(view: view, certificates: certificates), by: NodeID(signer), isValid: isValid)
  }

  /// A new-view message with the view changes of n2 and n3, and a third one.
  private func newView(_ third: Signed<PBFT.ViewChange>, proposes: Bool = false) -> PBFTMessage {
    .newView(
      PBFT.NewView(
        view: 1, viewChanges: [change(2), change(3), third], prePrepares: proposes ? [proposal(view: 1)] : [])
    )
  }

  private func send(_ message: PBFTMessage, from sender: Int) throws {
    try messages.check(message, from: NodeID(sender))
  }

  private func violation(_ message: PBFTMessage, from sender: Int) throws -> Violation {
    let violation = try #require(throws: Violation.self) { try self.send(message, from: sender) }
    #expect(Week.byzantine.suite.requirements.map(\.id).contains(violation.requirement.id))
    return violation
  }

  @Test func `A vote after an invalid new-view message names the view change and the condition`() throws {
    let cases: [(Signed<PBFT.ViewChange>, Int, String)] = [
      (change(4, view: 2), 2, "the view change from n4 is for view 2, not for view 1"),
      (change(4, isValid: false), 2, "the view change from n4 has a forged signature"),
      (
        change(3), 2,
        "from n3 appears more than once; it needs valid view changes from 3 different replicas, and has 2"
      ),
      (change(4), 1, "the primary of view 1 is n2, not n1"),
      (change(4, prepares: [vote(2), vote(3)]), 2, "is (v0 s1 n5#1+11), in the view change from n4"),
    ]
    for (third, sender, reason) in cases {
      messages.note(newView(third), from: NodeID(sender), to: [NodeID(3)])
      let found = try violation(.prepare(vote(3, view: 1)), from: 3)
      #expect(found.evidence.contains(reason))
      #expect(found.requirement.id == "a-new-view-message-is-verified")
      #expect(found.nodes.starts(with: [3, NodeID(sender)]))
      #expect(found.subjects.first == Subject(.view, 1))
    }
  }

  @Test func `An invalid certificate is named with its sender and the prepare that does not count`() throws {
    let cases: [([Signed<PBFT.Assignment>], String)] = [
      ([vote(4), vote(4)], "the prepare from n4 appears 2 times"),
      ([vote(4), vote(3, isValid: false)], "the prepare from n3 has a forged signature"),
      ([vote(4), vote(3, view: 1)], "the prepare from n3 is for (v1 s1 n5#1+11)"),
      ([vote(4), vote(1)], "the prepare from the primary n1 does not count"),
      ([vote(4)], "it needs valid prepares from 2 different backups, and has 1"),
    ]
    for (prepares, reason) in cases {
      let trusted = try violation(newView(change(4, prepares: prepares), proposes: true), from: 2)
      #expect(trusted.evidence.contains("invalid certificate in the view change from n4: " + reason))
      #expect(trusted.requirement.id == "an-invalid-certificate-is-ignored")
      #expect(trusted.nodes == [2, 4])
      let sent = try violation(.viewChange(change(4, prepares: prepares)), from: 4)
      #expect(sent.evidence.contains(reason))
      try send(newView(change(4, prepares: prepares)), from: 2)
    }
  }

  @Test func `A proposal without any certificate is named`() throws {
    let found = try violation(newView(change(4), proposes: true), from: 2)
    #expect(found.evidence.contains("it proposes (v1 s1 n5#1+11), which no valid certificate"))
  }

  @Test func `A prepare after an invalid pre-prepare names the condition`() throws {
    let other = PBFT.Request(client: NodeID(5), timestamp: 2, amount: 12)
    let cases: [(Signed<PBFT.Assignment>, Signed<PBFT.Request>?, String)] = [
      (vote(1, isValid: false), request, "a forged signature of n1"),
      (vote(4), request, "signed by n4, but the primary of view 0 is n1"),
      (vote(1), nil, "has no request"),
      (vote(1), Signed(request.content, by: NodeID(5), isValid: false), "n5#1+11 has a forged signature"),
      (vote(1), Signed(request.content, by: NodeID(1)), "signed by n1, not by its client"),
      (vote(1), Signed(other, by: NodeID(5)), "n5#2+12 does not match the digest n5#1+11"),
    ]
    for (assignment, attached, reason) in cases {
      messages = MessageChecker(ReplicaGroup(size: 4))
      messages.note(
        .prePrepare(PBFT.PrePrepare(assignment, request: attached)), from: NodeID(1), to: [NodeID(2)])
      let found = try violation(.prepare(vote(2)), from: 2)
      #expect(found.evidence.contains(reason))
    }
  }

  @Test func `A lack of progress names the view, the sequence number and the stuck replica at every step`()
    throws
  {
    func expectStall(at node: Int, view: Int? = 1, _ reason: String) {
      let found = StallDiagnosis(messages, executions, correct: [2, 3, 4].map { NodeID($0) })
        .violation(client: NodeID(5), amount: 11)
      #expect(found.evidence.contains(reason))
      #expect(found.kind == .progress)
      #expect(found.nodes.first == NodeID(node), "\(reason)")
      guard let view else { return }
      let subjects: Set<Subject> = [Subject(.request, "n5#1+11"), Subject(.entry, 1), Subject(.view, view)]
      #expect(Set(found.subjects) == subjects, "\(reason)")
    }
    expectStall(at: 5, view: nil, "sent no valid request")
    try send(.request(request), from: 5)
    expectStall(at: 2, view: 0, "n1, the primary of view 0, is faulty")
    for node in [2, 3] { try send(.viewChange(change(node)), from: node) }
    expectStall(at: 4, "n2 and n3 asked for view 1, but n4 did not")
    try send(.viewChange(change(4)), from: 4)
    expectStall(at: 2, "n2 sent no new-view message")
    try send(newView(change(4)), from: 2)
    expectStall(at: 2, "did not propose n5#1+11")
    try send(.prePrepare(proposal(view: 1)), from: 2)
    try send(.prepare(vote(3, view: 1)), from: 3)
    expectStall(at: 4, "n4 sent no prepare")
    try send(.prepare(vote(4, view: 1)), from: 4)
    let commit = PBFTMessage.commit(vote(2, view: 1).content)
    for node in [2, 4] { try send(commit, from: node) }
    expectStall(at: 3, "n3 sent no commit")
    try send(commit, from: 3)
    try executions.check(PBFTExecution(request.content, sequence: 1), by: NodeID(2))
    expectStall(at: 3, "n3 and n4 did not execute it")
    try executions.check(PBFTExecution(request.content, sequence: 1), by: NodeID(3))
    expectStall(at: 5, "n2 and n3 executed n5#1+11 as s1")
  }
}
