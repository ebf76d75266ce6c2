import Checkers
@_spi(Adversary) import LabKit
import Testing
import Weeks

/// Four replicas, of which n1 asks for view 1 and then for view 2.
@Suite("When a PBFT replica may give up on a view")
struct RunAheadTests {
  private func change(_ signer: Int, view: Int, isValid: Bool = true) -> PBFTMessage {
    .viewChange(Signed(PBFT.ViewChange(view: view, certificates: []), by: NodeID(signer), isValid: isValid))
  }

  private func ask(forView view: Int = 2, after others: [PBFTMessage]) throws {
    var checker = RunAheadChecker(ReplicaGroup(size: 4))
    try checker.check(change(1, view: 1), from: NodeID(1))
    for message in others { checker.note(message) }
    try checker.check(change(1, view: view), from: NodeID(1))
  }

  @Test func `Requests for later views count towards the quorum`() throws {
    try ask(after: [change(2, view: 1), change(3, view: 5)])
  }

  @Test func `A replica skips views only as far as f + 1 others have asked`() throws {
    let others = [change(2, view: 3), change(3, view: 5)]
    try ask(forView: 3, after: others)
    let found = #expect(throws: Violation.self) { try ask(forView: 5, after: others) }
    #expect(found?.requirement.id == "a-replica-skips-views-only-to-join")
  }

  @Test func `Only its primary's invalid new-view message ends the wait for a view`() throws {
    func ask(afterInvalidMessageFrom sender: NodeID) throws {
      var checker = RunAheadChecker(ReplicaGroup(size: 4))
      try checker.check(change(1, view: 1), from: NodeID(1))
      checker.note(.newView(PBFT.NewView(view: 1, viewChanges: [], prePrepares: [])), fromFaulty: sender)
      try checker.check(change(1, view: 2), from: NodeID(1))
    }
    try ask(afterInvalidMessageFrom: 2)
    #expect(throws: Violation.self) { try ask(afterInvalidMessageFrom: 3) }
  }

  @Test func `A lone replica may repeat its view change`() throws { try ask(forView: 1, after: []) }

  @Test func `Repeated and forged view changes make no quorum`() {
    #expect(throws: Violation.self) {
      try ask(after: [change(2, view: 1), change(2, view: 2), change(3, view: 1, isValid: false)])
    }
  }
}
