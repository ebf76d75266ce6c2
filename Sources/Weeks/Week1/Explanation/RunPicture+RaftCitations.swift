import Checkers
import Diagnosis

/// The steps behind verdicts that name only an outcome.
extension RunPicture {
  mutating func citeSteps() {
    guard let nodes = facts.blamedNodes, let first = nodes.first, let last = nodes.last else { return }
    switch facts.requirementId {
    case Requirement.healthyLeaderStaysLeader.id: citeElection(against: last)
    case Requirement.laggingFollowerCatchesUpQuickly.id: citeRejections(from: last, to: first)
    default: break
    }
  }

  /// The first election since a node became leader, and its last message to the candidate.
  private mutating func citeElection(against leader: Int) {
    let victories = events.filter { $0.node == leader && $0.change(of: "role")?.after == "leader" }
    let elections = victories.compactMap { victory in
      events[victory.id...].first { $0.kind == .timer && $0.change(of: "term") != nil }
    }
    guard let election = elections.last else { return }
    violation.cited = [election.id]
    guard election.node != leader,
      let heard = events[..<election.id].last(where: {
        $0.kind == .receive && $0.node == election.node && $0.from == leader
      })
    else { return }
    violation.cited?.append(heard.id)
    events[election.id].notes.append(
      "n\(election.node) last heard from n\(leader) \(election.milliseconds - heard.milliseconds) ms earlier."
    )
    events[heard.id].meaning?.clues.formUnion([.subjectDecision, .turningPoint])
  }

  /// The leader's last steps on a follower's replies before that follower's log changed.
  private mutating func citeRejections(from follower: Int, to leader: Int) {
    let own = events.filter { $0.kind == .receive && $0.node == follower && $0.from == leader }
    let end = own.first { $0.logEdit != nil }?.id ?? events.count
    let replies = events[..<end].filter { $0.kind == .receive && $0.node == leader && $0.from == follower }
    violation.cited = replies.suffix(3).map(\.id)
  }
}
