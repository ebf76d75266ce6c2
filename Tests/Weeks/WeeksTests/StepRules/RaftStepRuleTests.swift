import LabKit
import Runner
import Testing

/// Each rule finds a wrong step, and accepts the nearest correct one.
struct RaftStepRuleTests {
  @Test(arguments: [true, false]) func `A vote is forgotten`(isWrong: Bool) throws {
    var run = StepScript("raft")
    run.report(1, term: 1, vote: 2)
    run.report(1, term: isWrong ? 1 : 2)
    try run.expect("keeps its vote", at: 1, if: isWrong)
  }

  @Test func `An exception is explained by a step that harms safety, but not by one that delays progress`()
    throws
  {
    var run = StepScript("raft")
    run.report(1, term: 1, vote: 2)
    run.report(1, term: 1)
    run.report(2, .candidate, term: 1)
    let steps = try run.brokenSteps().sorted { $0.event < $1.event }
    #expect(steps.map { $0.concerns(requirement: nil, kind: nil, subjects: []) } == [true, false])
  }

  @Test(arguments: [true, false]) func `A vote is carried into a new term`(isWrong: Bool) throws {
    var run = StepScript("raft")
    run.report(1, term: 1, vote: 3)
    run.report(2, .leader, term: 2)
    run.report(1, on: run.lastMessage, term: 2, vote: isWrong ? 3 : 0)
    try run.expect("without a vote", at: 2, if: isWrong)
  }

  @Test(arguments: [true, false]) func `A candidate does not vote`(isWrong: Bool) throws {
    var run = StepScript("raft")
    run.report(1, .candidate, term: 1, vote: isWrong ? 0 : 1)
    try run.expect("votes for itself", at: 0, if: isWrong)
  }

  @Test(arguments: [true, false]) func `A vote is not recorded`(isWrong: Bool) throws {
    var run = StepScript("raft")
    run.report(1, term: 1, log: isWrong ? [] : [1])
    run.report(2, .candidate, term: 2, vote: 2)
    run.report(1, on: run.lastMessage, term: 2)
    try run.expect("grants and records", at: 2, if: isWrong)
  }

  @Test(arguments: [true, false]) func `An outdated log gets a vote`(isWrong: Bool) throws {
    var run = StepScript("raft")
    run.report(1, term: 2, log: [2])
    run.report(2, .candidate, term: 3, vote: 2, log: [1, isWrong ? 1 : 2])
    run.report(1, on: run.lastMessage, term: 3, vote: 2)
    try run.expect("at least as up to date", at: 2, if: isWrong)
  }

  @Test(arguments: [true, false]) func `A higher term is ignored`(isWrong: Bool) throws {
    var run = StepScript("raft")
    run.report(2, .leader, term: 2)
    run.report(1, on: run.lastMessage, term: isWrong ? 1 : 2)
    try run.expect("higher term", at: 1, if: isWrong)
  }

  @Test(arguments: [true, false]) func `A candidate ignores its leader`(isWrong: Bool) throws {
    var run = StepScript("raft")
    run.report(1, .candidate, term: 1, vote: 1)
    run.report(2, .leader, term: 1)
    run.report(1, isWrong ? .candidate : .follower, on: run.lastMessage, term: 1, vote: 1)
    try run.expect("hears from the leader", at: 2, if: isWrong)
  }

  @Test(arguments: [true, false]) func `The last timer ends`(isWrong: Bool) throws {
    var run = StepScript("raft")
    run.step(1, hasTimer: false)
    run.step(1, .request(1), hasTimer: !isWrong)
    try run.expect("needs a timer", at: 0, if: isWrong)
  }

  @Test(arguments: [true, false]) func `An old leader is obeyed`(isWrong: Bool) throws {
    var run = StepScript("raft")
    run.report(1, term: 2)
    run.report(2, .leader, term: isWrong ? 1 : 2, log: [1])
    run.report(1, on: run.lastMessage, term: 2, log: [1])
    try run.expect("older term", at: 2, if: isWrong)
  }

  @Test(arguments: [true, false]) func `An entry is stored twice`(isWrong: Bool) throws {
    var run = StepScript("raft")
    run.report(2, .leader, term: 1, log: [1])
    run.report(1, on: run.lastMessage, term: 1, log: isWrong ? [1, 1] : [1])
    try run.expect("at the index", at: 1, if: isWrong)
  }

  @Test(arguments: [true, false]) func `Matching entries are deleted`(isWrong: Bool) throws {
    var run = StepScript("raft")
    run.report(1, term: 2, log: [1, isWrong ? 2 : 1])
    run.report(1, term: 2, log: [1])
    try run.expect("deletes entries only", at: 1, if: isWrong)
  }

  @Test(arguments: [true, false]) func `An older entry is committed by counting`(isWrong: Bool) throws {
    var run = StepScript("raft")
    run.report(2, term: 2)
    run.report(1, .leader, term: 2, log: [1, 2])
    run.report(1, .leader, term: 2, commit: isWrong ? 1 : 2)
    try run.expect("its own term", at: 2, if: isWrong)
  }

  @Test(arguments: [true, false]) func `A vote is not persisted`(isWrong: Bool) throws {
    var run = StepScript("raft")
    run.report(2, .candidate, term: 1, vote: 2)
    run.report(1, on: run.lastMessage, term: 1, vote: 2)
    run.steps[1].effects = (isWrong ? [] : [.persist]) + [.send(to: 2, body: nil)]
    run.report(1, on: .start, term: 0)
    try run.expect("persists its vote", at: 1, if: isWrong)
  }

  @Test(arguments: [true, false]) func `An election never starts`(isWrong: Bool) throws {
    var run = StepScript("raft")
    run.report(1, term: 1)
    run.milliseconds = 9_000
    run.report(1, term: 1)
    run.steps[1].isOnTime = isWrong
    try run.expect("within its timeout", at: 1, if: isWrong)
  }

  @Test(arguments: [true, false]) func `An old leader gets no answer`(isWrong: Bool) throws {
    var run = StepScript("raft")
    run.report(1, term: 2)
    for time in [0, 9_000] {
      run.milliseconds = time
      run.report(2, .leader, term: 1)
      run.step(1, run.lastMessage, isWrong ? [] : [.send(to: 2, body: nil)])
    }
    try run.expect("with its own term", at: 2, if: isWrong)
  }

  @Test(arguments: [true, false]) func `An old vote is counted`(isWrong: Bool) throws {
    var run = StepScript("raft")
    run.report(1, .candidate, term: 2, vote: 1)
    run.report(2, term: isWrong ? 1 : 2, vote: 1)
    run.report(1, .leader, on: run.lastMessage, term: 2, vote: 1)
    try run.expect("counts only", at: 2, if: isWrong)
  }

  @Test(arguments: [true, false]) func `A majority is not counted`(isWrong: Bool) throws {
    var run = StepScript("raft")
    run.report(1, .candidate, term: 1, vote: 1)
    run.nodeCount = isWrong ? 3 : 4
    run.report(3, term: 1, vote: 1)
    run.step(1, run.lastMessage)
    run.milliseconds = 200
    run.report(1, .candidate, term: 2, vote: 1)
    try run.expect("becomes leader", at: 2, if: isWrong)
  }

  @Test(arguments: [true, false]) func `A follower sends heartbeats`(isWrong: Bool) throws {
    var run = StepScript("raft")
    run.report(1, term: 1)
    run.milliseconds = 9_000
    run.report(2, isWrong ? .follower : .leader, term: 1)
    run.report(1, on: run.lastMessage, term: 1, leader: 2)
    try run.expect("Only a leader", at: 1, if: isWrong)
  }
}

extension StepScript {
  fileprivate mutating func report(
    _ node: Int, _ role: RaftStatus.Role = .follower, on input: HandlerStep.Input = .timer, term: Int64,
    vote: Int64 = 0, leader: Int64 = 0, commit: Int64 = 0, log: [Int]? = nil
  ) {
    step(node, input)
    steps[steps.count - 1].status = [Int64(role.rawValue), term, vote, leader, commit, 0, 0, 0]
    steps[steps.count - 1].logEdit = log.map { (1, $0.map { EntryMark(term: $0, digest: 0) }) }
  }
}
