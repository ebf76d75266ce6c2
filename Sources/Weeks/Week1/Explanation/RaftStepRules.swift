import Checkers
import Runner

extension RaftDescriptions {
  func hasStepRules(for program: String) -> Bool { true }

  func brokenSteps(in run: RunSteps) -> [BrokenStep] {
    let steps = RaftSteps(run)
    return Self.stepRules.flatMap { $0.brokenSteps(in: steps) }
  }

  private static let votes: [Requirement] = [.electionSafety, .oneVotePerTerm, .leaderWithoutMajority]
  private static let leadership: [Requirement] = [
    .oldLeaderStepsDown, .healthyLeaderStaysLeader, .heartbeats,
  ]
  private static let entries: [Requirement] =
    Requirement.persistence + [
      .logMatching, .leaderCompleteness, .stateMachineSafety, .commitNeedsMajority,
      .committedEntriesAreNeverLost,
    ]

  private static let stepRules: [StepRule<RaftSteps>] = [
    StepRule("A node keeps its vote until its term ends.", concerns: .only(votes)) {
      $0.each { step in
        guard step.after.term == step.before.term, step.before.vote != 0, step.after.vote == 0 else {
          return nil
        }
        return "n\(step.node) no longer reports its vote for n\(step.before.vote) in term \(step.after.term)."
      }
    },
    StepRule("A new term starts without a vote.", concerns: .progress(and: votes)) {
      $0.eachReceipt { step, sender in
        guard step.after.term > step.before.term, step.after.vote == step.before.vote,
          ![0, sender.node].contains(step.after.vote), !step.after.isCandidate, !step.after.isLeader
        else { return nil }
        return "n\(step.node) is in term \(step.after.term), still with its vote for n\(step.after.vote)."
      }
    },
    StepRule("A candidate votes for itself.", concerns: .progress(and: votes)) {
      $0.each { step in
        guard step.startsElection, step.after.vote != step.node, step.after.hasMember(step.node) else {
          return nil
        }
        return "n\(step.node) is a candidate in term \(step.after.term), but does not report its own vote."
      }
    },
    StepRule(
      "A node that has not voted grants and records its vote, unless its log is more up to date.",
      concerns: .progress(and: votes)
    ) {
      $0.eachReceipt { step, sender in
        guard sender.startsElection, step.before.term < sender.after.term,
          step.after.term == sender.after.term,
          step.after.vote == 0, step.after.hasMember(sender.node),
          step.after.isAhead(of: sender.after) == false
        else { return nil }
        return "n\(step.node) reports no vote after n\(sender.node)'s request."
      }
    },
    StepRule(
      "A node votes only for a candidate whose log is at least as up to date as its own.",
      concerns: .only(entries)
    ) {
      $0.eachReceipt { step, sender in
        guard step.votesForAnother, sender.after.isCandidate, step.before.isAhead(of: sender.after) == true
        else { return nil }
        return """
          n\(step.node)'s log ends at index \(step.before.lastIndex) in term \(step.before.lastTerm ?? 0), and \
          n\(sender.node)'s at index \(sender.after.lastIndex) in term \(sender.after.lastTerm ?? 0).
          """
      }
    },
    StepRule(
      "A node that sees a higher term adopts it and becomes a follower.",
      concerns: .progress(and: votes + leadership)
    ) { steps in
      steps.eachReceipt { step, sender in
        if step.before.isLeader, step.after.isLeader, step.after.term > step.before.term {
          return "n\(step.node) is still leader, now in term \(step.after.term)."
        }
        // A request for a vote, and the reply to an outdated request, may be ignored.
        let request = steps.sender(of: sender)
        let answersLeader =
          request?.node == step.node && request?.after.isLeader == true
          && request?.after.term == step.after.term && step.after.isLeader && !sender.startsElection
        let isFromLeader = sender.after.isLeader && request == nil
        guard steps.hasOnlyRaftMessages, answersLeader || isFromLeader, step.after.hasMember(sender.node),
          sender.after.term > step.after.term
        else { return nil }
        return
          "n\(sender.node) sent this in term \(sender.after.term), but n\(step.node) stays in term \(step.after.term)."
      }
    },
    StepRule(
      "A candidate that hears from the leader of its term becomes a follower.",
      concerns: .progress(and: leadership)
    ) { steps in
      steps.eachReceipt { step, sender in
        // A leader also rejects requests for votes.
        let isHeartbeat = sender.after.isLeader && (sender.handler.input == .timer || !sender.before.isLeader)
        guard steps.hasOnlyRaftMessages, isHeartbeat, step.after.isCandidate,
          step.after.term == sender.after.term
        else { return nil }
        return "n\(step.node) is still a candidate in term \(step.after.term)."
      }
    },
    StepRule(
      "A node always needs a timer: for its next election, or as leader for its heartbeats.",
      concerns: .progress(and: leadership)
    ) { steps in
      // While members change, a node may rightly wait to be added.
      steps.run.lastTimerEnds { _ in steps.hasFixedMembers }
    },
    StepRule(
      "A node that hears from no leader and grants no vote starts an election within its timeout.",
      concerns: .progress()
    ) { $0.overdueElections },
    StepRule("A candidate with a majority of the votes becomes leader.", concerns: .progress()) {
      $0.uncountedMajorities
    },
    StepRule("Only a leader sends heartbeats.", concerns: .progress(and: leadership + entries)) {
      $0.heartbeatsOfFollowers
    },
    StepRule("A candidate counts only the votes of its current term.", concerns: .only(votes)) {
      $0.eachReceipt { step, sender in
        guard !step.before.isLeader, step.after.isLeader, sender.after.term < step.after.term else {
          return nil
        }
        return
          "n\(sender.node) sent this in term \(sender.after.term), and n\(step.node) is in term \(step.after.term)."
      }
    },
    StepRule(
      "A node answers a request from an older term with its own term.",
      concerns: .progress(and: [.oldLeaderStepsDown])
    ) { $0.unansweredHeartbeats },
    StepRule("A node rejects a request from an older term.", concerns: .only(votes + entries)) {
      $0.eachReceipt { step, sender in
        guard step.changesEntries || step.votesForAnother, !step.after.isLeader,
          sender.after.term < step.before.term
        else { return nil }
        return
          "n\(sender.node) sent this in term \(sender.after.term), and n\(step.node) is in term \(step.before.term)."
      }
    },
    StepRule(
      "A follower stores each entry at the index that it has in the leader's log.", concerns: .only(entries)
    ) {
      $0.eachReceipt { step, sender in
        let index = step.after.lastIndex
        guard step.changesEntries, !step.after.isLeader, let term = step.after.term(at: index),
          index > sender.after.snapshotIndex,
          sender.after.term(at: index) != term, step.before.term(at: index) != term
        else { return nil }
        return "n\(sender.node) had no entry of term \(term) at index \(index)."
      }
    },
    StepRule("A follower deletes entries only if they conflict with the leader's.", concerns: .only(entries))
    {
      $0.each { step in
        guard step.changesEntries, step.after.lastIndex < step.before.lastIndex,
          step.before.lastTerm == step.after.term
        else { return nil }
        return "n\(step.node) deletes entry \(step.before.lastIndex), which is from the current leader."
      }
    },
    StepRule("A leader counts replicas only for entries of its own term.", concerns: .only(entries)) {
      steps in
      steps.each { step in
        let index = step.after.commitIndex
        guard step.before.isLeader, step.after.isLeader, index > step.before.commitIndex,
          let term = step.after.term(at: index),
          term < step.after.term, steps.isMissingSomewhere(index: index, after: step)
        else { return nil }
        return "The leader of term \(step.after.term) commits up to an entry of term \(term)."
      }
    },
    StepRule(
      "A node persists its vote and its entries before it answers.",
      concerns: .only(votes + entries + [.termNeverDecreases])
    ) {
      $0.unpersistedPromises
    },
  ]
}
