import Checkers
@_spi(Adversary) import LabKit
import Testing
import Weeks

/// Four replicas, of which n1 is faulty. The client asks at 0 ms, n2 starts view 1 at 500 ms, and n3 asks for a view at 1,500 ms.
@Suite("When a PBFT replica may leave a correct primary")
struct StableViewTests {
  private func ask(forView view: Int = 2, executedAtMilliseconds time: Int?, isSentToAll: Bool = true) throws
  {
    var checker = StableViewChecker(ReplicaGroup(size: 4), faulty: [1])
    checker.note(
      PBFT.Request(client: 5, timestamp: 1, amount: 11), isSentToAll: isSentToAll, atMilliseconds: 0)
    try checker.check(
      .newView(PBFT.NewView(view: 1, viewChanges: [], prePrepares: [])), from: 2, atMilliseconds: 500)
    if let time { checker.noteExecution(by: 3, atMilliseconds: time) }
    let vote = Signed(PBFT.ViewChange(view: view, certificates: []), by: 3)
    try checker.check(.viewChange(vote), from: 3, atMilliseconds: 1_500)
  }

  @Test func `A replica may ask for the first correct primary, but not for the next`() throws {
    try ask(forView: 1, executedAtMilliseconds: nil)
    let stuck = #expect(throws: Violation.self) { try ask(executedAtMilliseconds: nil) }
    #expect(stuck?.evidence.contains("n3 has not executed every request") == true)
    let idle = #expect(throws: Violation.self) { try ask(executedAtMilliseconds: 540) }
    #expect(idle?.evidence.contains("check its timers") == true)
  }

  @Test func `The paper's deadline and the paper's client are excused`() throws {
    try ask(executedAtMilliseconds: 30)
    try ask(executedAtMilliseconds: nil, isSentToAll: false)
  }
}
