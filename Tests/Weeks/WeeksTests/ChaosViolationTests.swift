import Checkers
import Curriculum
@_spi(Checker) import LabKit
import Runner
import Testing
@_spi(Checker) import Week4
import Weeks

@Suite("What week 4's violations cite and are about")
struct ChaosViolationTests {
  private func blocked(_ operation: BankOperation, locks: [Int: Int]) throws -> Violation {
    let requirement = try #require(Suites.week4.requirements.first { $0.id == "idle-bank-serves" })
    return BlockedRequest(
      operation: operation, coordinator: 1, lockCounts: locks,
      lastServedMicroseconds: [AccountID(4): 9, AccountID(9): 5]
    ).violation(of: requirement, seen: "Aborted.")
  }

  @Test("a blocked read names the accounts of the node that reports a lock, the longest unserved first")
  func reportedLock() throws {
    let violation = try blocked(.readAll, locks: [1: 0, 4: 1])
    #expect(violation.kind == .progress)
    #expect(violation.subjects == [Subject(.lock, "a9"), Subject(.lock, "a4")])
    #expect(violation.nodes == [4, 1])
    #expect(violation.evidence.hasSuffix("n4 = 1."))
  }

  @Test("without a status, a blocked request names its own accounts and their nodes")
  func unreportedLock() throws {
    let violation = try blocked(.transfer(cents: 1, from: AccountID(4), to: AccountID(2)), locks: [:])
    #expect(violation.subjects == [Subject(.lock, "a2"), Subject(.lock, "a4")])
    #expect(violation.nodes == [1, 2, 4])
    #expect(violation.evidence == "Aborted.")
  }

  @Test("a number from two primaries names their epoch only if they share it", arguments: [1, 2])
  func sharedEpoch(epoch: Int) throws {
    var numbers = GivenNumbers()
    try numbers.give(7, to: "c1", by: 2, epoch: 1, at: 0)
    let violation = #expect(throws: Violation.self) {
      try numbers.give(7, to: "c2", by: 3, epoch: epoch, at: 1)
    }
    #expect(violation?.subjects.contains(Subject(.view, 1)) == (epoch == 1))
  }

  @Test("an invalid experiment reads the same in lab as in the student's own tests")
  func experimentProblems() {
    let fault = LabKit.Fault(.crash, "a", atSecond: 1, forSeconds: 2)
    let problems: [ExperimentProblem] = [
      .unknownSystem(system: "s", choices: "t"), .noSteadyState, .noHypothesis, .noFault,
      .simultaneousFaults(second: 6, nodes: "a, b"), .adjacentFaults(second: 6, node: "a", previous: "b"),
      .unknownMetric(system: "s", metric: "m", choices: "n"),
      .unknownNode(system: "s", node: "a", choices: "b"),
      .outOfRange(condition: .atLeast(1, "m", fromSecond: 40)), .negativeDuration(fault: fault),
      .tooEarly(fault: fault), .tooLate(fault: fault),
    ]
    for problem in problems {
      #expect(problem.message.english == problem.description)
      #expect(Suites.week4.requirements.contains(problem.requirement))
    }
  }

  @Test("a bank request reads as LabKit describes it, and is about its accounts")
  func bankRequest() {
    let request = BankRequest(
      client: 2, number: 3, .transaction([.read(AccountID(7)), .append(1, to: AccountID(2))]))
    let described = Suites.week4.descriptions.request(request.wireBytes, in: "bank")
    #expect(described?.words.english == request.description)
    #expect(described?.subjects == [Subject(.account, "a2"), Subject(.account, "a7")])
  }
}
