import Checkers
import LabKit
import Testing
import Weeks

@Suite("Where a service of week 3 is stuck")
struct StuckServiceTests {
  private func lag(committed: Int?) -> ConsumerLag? {
    let records = ["o1", "o2", "o1"].enumerated().map {
      LogRecord(offset: $0, key: $1, value: "placed \($1)")
    }
    return ConsumerLag(
      ConsumerGroup("payments", of: "orders"), partition: 2, records: records, committed: committed)
  }

  @Test("a group lags until it commits the offset after the last record")
  func lagging() {
    #expect([nil, 2, 3].map { lag(committed: $0) != nil } == [true, true, false])
  }

  @Test("a wrong result names the partition with its uncommitted event, unless that is a duplicate")
  func uncommittedEvent() throws {
    let violation = Violation(Requirement("r", stage: nil, title: "Title", sentence: "Rule."), seen: "Wrong.")
    let lag = try #require(self.lag(committed: 1))
    let explained = try #require(lag.explaining(violation, orders: ["o2"]))
    #expect(explained.subjects.map(\.name) == ["orders/2", "payments of orders", "o2"])
    #expect(explained.evidence.hasPrefix("Wrong. The consumer is stuck in orders/2"))
    #expect(lag.explaining(violation, orders: ["o1", "o9"]) == nil)
  }

  @Test("a saga waits for the first step that is not done, or for the one before a cancelled step")
  func stuckStep() {
    func step(after events: StepEvent...) -> SagaStep {
      StuckStep(of: "o1", steps: [.payment, .inventory, .shipping], published: events).step
    }
    #expect(step(after: .done(.payment, order: "o2")) == .payment)
    #expect(step(after: .done(.payment, order: "o1")) == .inventory)
    #expect(step(after: .cancelled(.shipping, order: "o1")) == .inventory)
    #expect(step(after: .cancelled(.shipping, order: "o1"), .cancelled(.inventory, order: "o1")) == .payment)
  }
}
