import Checkers
import LabKit
import Testing
import Weeks

@Suite("What chaos blames a cluster for")
struct ChaosTests {
  @Test("a late page is excused by a pause of the gateway during it, and by nothing else")
  func latePages() throws {
    let limit = GatewayBounds.limitMilliseconds * 1_000
    var pages = LatePages()
    pages.note("in time", times: 0...limit)
    #expect(pages.violation(gatewayPauses: []) == nil)

    let (begin, end) = (10 * limit, 14 * limit)
    pages.note("late", times: begin...end)
    let violation = try #require(pages.violation(gatewayPauses: []))
    #expect(violation.evidence.contains("The page of late took \(4 * GatewayBounds.limitMilliseconds) ms"))
    #expect(pages.violation(gatewayPauses: [0...begin - 1, end + 1...end + limit]) != nil)
    #expect(pages.violation(gatewayPauses: [begin + 1...end - 1]) == nil)

    // One that is excused does not hide the next.
    pages.note("later", times: 20 * limit...23 * limit)
    #expect(
      pages.violation(gatewayPauses: [begin...end])?.evidence.contains("The page of later") == true)
  }

  @Test("a key that was read a thousand times gives its place to a fresh one, and the others stay")
  func freshKeys() {
    var histories = StoreHistories(prefix: "k", width: 3)
    #expect((0..<3).map { histories.key(at: $0) } == [0, 1, 2])
    let read = VersionHistory.Read(
      client: 1, node: 1, quorum: 2, callMicroseconds: 1, returnMicroseconds: 2, found: [])
    for number in 0..<StoreHistories.mostReads {
      #expect(histories.key(at: 1) == 1)
      #expect(histories.append(read, to: 1) == number)
    }
    #expect((0..<3).map { histories.key(at: $0) } == [0, 3, 2])
    #expect(histories.keys.map(\.key) == ["k0", "k1", "k2", "k3"])
    #expect(histories.keys[1].reads.count == StoreHistories.mostReads)
  }

  @Test("a wait goes on as long as the work does, and ends the same time after its last step")
  func patience() {
    var patience = Patience(limitMicroseconds: 100)
    let steps = [(0, 1_000), (1, 1_100), (1, 1_200), (2, 1_200), (1, 1_300), (2, 1_301)]
    // Going back is no step.
    let ends = steps.map { patience.isOver(progress: $0.0, at: $0.1) }
    #expect(ends == [false, false, false, false, false, true])
  }
}
