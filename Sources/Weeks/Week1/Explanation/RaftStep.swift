import LabKit
import Localization
import Runner

/// A Raft node's handler, with what its status and log were before and after.
struct RaftStep {
  /// What a node reports. Nodes are counted from 1, and 0 is none.
  struct State {
    fileprivate let status: SIMD8<Int64>
    fileprivate let log: TermRuns

    var isLeader: Bool { status[0] == RaftStatus.Role.leader.rawValue }
    var isCandidate: Bool { status[0] == RaftStatus.Role.candidate.rawValue }
    var term: Int { Int(status[1]) }
    var vote: Int { Int(status[2]) }
    var leader: Int { Int(status[3]) }
    var commitIndex: Int { Int(status[4]) }
    var snapshotIndex: Int { Int(status[6]) }
    var lastIndex: Int { max(log.end - 1, snapshotIndex) }
    /// Nil if the last entry is in the snapshot.
    var lastTerm: Int? { lastIndex == 0 ? 0 : term(at: lastIndex) }

    func term(at index: Int) -> Int? { index > snapshotIndex ? log.term(at: index) : nil }

    /// True also if the node does not report its members.
    func hasMember(_ node: Int) -> Bool { status[7] == 0 || status[7] & (1 << (node - 1)) != 0 }

    /// Whether its log is more up to date than another (Raft, 5.4.1); nil if a snapshot hides that.
    func isAhead(of other: State) -> Bool? {
      guard let lastTerm, let otherTerm = other.lastTerm else { return nil }
      return (lastTerm, lastIndex) > (otherTerm, other.lastIndex)
    }
  }

  let handler: HandlerStep
  let before: State
  let after: State

  var node: Int { handler.node }
  var startsElection: Bool { after.isCandidate && after.term > before.term && handler.input != .start }
  var votesForAnother: Bool {
    ![0, node].contains(after.vote) && (after.vote, after.term) != (before.vote, before.term)
  }
  var changesEntries: Bool { handler.logEdit != nil && after.snapshotIndex == before.snapshotIndex }
}

/// The steps of a Raft cluster's run.
struct RaftSteps {
  let run: RunSteps
  private(set) var all: [RaftStep] = []

  init(_ run: RunSteps) {
    self.run = run
    var logs: [Int: TermRuns] = [:]
    for step in run.all {
      let before = logs[step.node] ?? TermRuns()
      if let edit = step.logEdit {
        logs[step.node, default: before].replace(from: edit.first, with: edit.marks)
      }
      all.append(
        RaftStep(
          handler: step, before: RaftStep.State(status: step.statusBefore, log: before),
          after: RaftStep.State(status: step.status, log: logs[step.node] ?? before)))
    }
  }

  /// Whether Raft sent a step's messages. A service sends others too, which need not have a term.
  var hasOnlyRaftMessages: Bool { run.program != "key-value" }

  var hasFixedMembers: Bool { !run.program.hasPrefix("elastic") }

  /// The step that sent the message which a step handles.
  func sender(of step: RaftStep) -> RaftStep? { step.handler.sender.map { all[$0] } }

  /// The steps, other than starts, that a check finds something to say about.
  func each(_ check: (RaftStep) -> Text?) -> [BrokenStep] {
    all.compactMap { step in
      step.handler.input == .start ? nil : check(step).map { BrokenStep(step.handler, $0) }
    }
  }

  /// The same for the steps that handle another node's message.
  func eachReceipt(_ check: (_ step: RaftStep, _ sender: RaftStep) -> Text?) -> [BrokenStep] {
    each { step in sender(of: step).flatMap { $0.node == step.node ? nil : check(step, $0) } }
  }

  /// Whether some member lacks an entry after a step.
  func isMissingSomewhere(index: Int, after step: RaftStep) -> Bool {
    var seen: Set<Int> = []
    return all[...step.handler.index].reversed().contains { other in
      seen.insert(other.node).inserted && step.after.hasMember(other.node)
        && index > other.after.snapshotIndex
        && other.after.term(at: index) != step.after.term(at: index)
    }
  }

  /// A follower's timers whose messages make another node report it as the leader.
  var heartbeatsOfFollowers: [BrokenStep] {
    all.compactMap { step in
      guard let sender = sender(of: step), sender.handler.input == .timer, !sender.before.isLeader,
        !sender.after.isLeader, !sender.after.isCandidate,
        step.after.leader == sender.node, step.before.leader != sender.node
      else { return nil }
      return BrokenStep(
        sender.handler,
        "n\(sender.node) is a follower, but n\(step.node) takes it for the leader after this message.",
        witness: step.handler)
    }
  }

  /// The steps whose vote or entries a restart has lost, and after which the node sent a message but persisted nothing.
  var unpersistedPromises: [BrokenStep] {
    var unpersisted: [Int: [RaftStep]] = [:]
    var broken: [BrokenStep] = []
    for step in all {
      if step.handler.input == .start {
        broken += (unpersisted.removeValue(forKey: step.node) ?? []).compactMap { loss(of: $0, at: step) }
      } else if step.handler.effects.contains(.persist) {
        unpersisted[step.node] = nil
      } else if step.votesForAnother || step.changesEntries && !step.after.isLeader {
        unpersisted[step.node, default: []].append(step)
      }
    }
    return broken
  }

  private func loss(of step: RaftStep, at restart: RaftStep) -> BrokenStep? {
    let sender = sender(of: step)?.node
    guard let answer = step.handler.effects.firstIndex(of: .send(to: sender ?? 0, body: nil)) else {
      return nil
    }
    let last = step.after.lastIndex
    let seen: Text
    if step.votesForAnother, (restart.after.term, restart.after.vote) != (step.after.term, step.after.vote) {
      seen = "n\(step.node) answers without a persist, and its restart loses this vote."
    } else if step.changesEntries, restart.after.term(at: last) != step.after.term(at: last) {
      seen = "n\(step.node) answers without a persist, and its restart loses entry \(last)."
    } else {
      return nil
    }
    return BrokenStep(step.handler, effect: answer, seen, witness: restart.handler)
  }
}

/// A log's terms, as the index at which each begins. Every step keeps a copy, so it must be small.
private struct TermRuns {
  private var runs: [(first: Int, term: Int)] = []
  private(set) var end: Int = 1

  func term(at index: Int) -> Int? { index < end ? runs.last { $0.first <= index }?.term : nil }

  mutating func replace(from first: Int, with marks: [LabKit.EntryMark]) {
    // A program may claim any index, and no claim may trap.
    guard (1..<1 << 40).contains(first) else { return }
    let hasGap = first > end
    runs.removeAll { hasGap || $0.first >= first }
    for (index, mark) in zip(first..., marks) where mark.term != runs.last?.term {
      runs.append((index, mark.term))
    }
    end = first + marks.count
  }
}
