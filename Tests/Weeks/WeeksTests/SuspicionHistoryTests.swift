import Checkers
import LabKit
import Testing
import Week4
import Weeks

@Suite("What a failure detector says, and what is true")
struct SuspicionHistoryTests {
  @Test("whoever falls is found when it is suspected, and not before")
  func detection() {
    var history = SuspicionHistory()
    history.fell(2, at: 1_000)
    #expect(history.detectionTime(of: 2) == nil)
    history.suspected(2, at: 1_700)
    #expect(history.detectionTime(of: 2) == 700)
    #expect(history.falselySuspected(since: 0) == [])
    history.rose(2, at: 3_000)
    history.trusted(2, at: 3_100)
    #expect(!history.isSuspected(2) && history.detectionTime(of: 2) == nil)
  }

  @Test("a suspicion of one who lives is false, also if it began before one looked")
  func mistakes() {
    var history = SuspicionHistory()
    history.suspected(2, at: 100)
    history.trusted(2, at: 200)
    history.suspected(2, at: 300)
    history.suspected(3, at: 400)
    #expect(history.falselySuspected(since: 0) == [2, 2, 3])
    #expect(history.falselySuspected(since: 250) == [2, 3])
    history.trusted(2, at: 500)
    #expect(history.falselySuspected(since: 600) == [3])
  }

  @Test("whoever was suspected wrongly and falls then is found at once, and the mistake is over")
  func luck() {
    var history = SuspicionHistory()
    history.suspected(2, at: 100)
    history.fell(2, at: 200)
    #expect(history.detectionTime(of: 2) == 0)
    #expect(history.falselySuspected(since: 300) == [])
  }

  @Test("a restarted detector need not take back its earlier suspicions")
  func restart() {
    var history = SuspicionHistory()
    history.suspected(2, at: 100)
    history.restarted(at: 200)
    #expect(history.suspectedSince(2) == nil && history.falselySuspected(since: 200) == [])
    history.suspected(2, at: 300)
    #expect(history.suspectedSince(2) == 300)
  }

  @Test("an epoch may return to its primary, but not go to another instance")
  func epochs() {
    var epochs = PrimaryEpochs()
    for (node, epoch) in [(2, 1), (3, 2), (2, 1)] { epochs.add(node, in: epoch, at: 0) }
    #expect(epochs.violation == nil)
    epochs.add(4, in: 2, at: 0)
    #expect(epochs.violation?.nodes == [3, 4])
  }

  @Test("a number that two clients have is found, and both who gave it are named")
  func numbers() throws {
    var numbers = GivenNumbers()
    try numbers.give(1, to: "c1", by: 2, at: 1_000)
    try numbers.give(2, to: "c2", by: 3, at: 2_000)
    let violation = #expect(throws: Violation.self) { try numbers.give(1, to: "c3", by: 4, at: 3_000) }
    #expect(violation?.nodes == [2, 4])
    #expect(violation?.evidence.contains("n2 and n4 each issued it") == true)
  }
}
