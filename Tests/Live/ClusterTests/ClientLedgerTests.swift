import Checkers
import Cluster
import Testing

@Suite("What the clients of a live cluster saw")
struct ClientLedgerTests {
  @Test("the last answer is judged as well, if it came when its question had been looked at already")
  func lastAnswer() async throws {
    let ledger = ClientLedger<KeyValueInput, KeyValueOutput> { history in
      Linearizability(KeyValueModel()).check(history)
    } describe: { input, _ in
      ("\(input)", "")
    }
    func verdict() async -> HistorySummary.Word {
      await ledger.summary(since: 0, holds: "all is well").verdict
    }
    ledger.end(ledger.begin(.put("x", "new"), at: 1), .ok(.done))
    let read = ledger.begin(.get("x"), at: 2)
    #expect(await verdict() == .holds)
    ledger.end(read, .ok(.value("old")))
    // Judging takes a twentieth of the time at most.
    var last = HistorySummary.Word.holds
    for _ in 0..<10_000 where last == .holds {
      try await Task.sleep(for: .milliseconds(1))
      last = await verdict()
    }
    #expect(last == .violated)
  }
}
