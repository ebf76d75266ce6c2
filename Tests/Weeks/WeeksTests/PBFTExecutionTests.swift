import Checkers
import LabKit
import Testing
import Weeks

/// The client n5 adds 7 twice, and n1 executes its requests.
@Suite("PBFT's results when amounts repeat")
final class PBFTExecutionTests {
  private var checker: ExecutionChecker = ExecutionChecker()

  private func execute(timestamp: Int) throws {
    let request = PBFT.Request(client: 5, timestamp: timestamp, amount: 7)
    try checker.check(PBFTExecution(request, sequence: timestamp), by: 1)
  }

  init() throws {
    checker.note(amount: 7, askedOf: 5)
    try execute(timestamp: 1)
  }

  @Test func `The second request needs its own execution and total`() throws {
    try checker.check(total: 7, of: 7, at: 5)
    checker.note(amount: 7, askedOf: 5)
    #expect(throws: Violation.self) { try self.checker.check(total: 7, of: 7, at: 5) }
    try execute(timestamp: 2)
    try checker.check(total: 14, of: 7, at: 5)
    #expect(throws: Violation.self) { try self.checker.checkReply(timestamp: 2, total: 7, from: 1) }
    try checker.checkReply(timestamp: 1, total: 14, from: 1)
  }

  @Test func `A retry with a new timestamp is a second execution`() {
    let found = #expect(throws: Violation.self) { try self.execute(timestamp: 2) }
    #expect(found?.evidence.contains("A retry must keep its timestamp") == true)
  }
}
