import LabKit

/// What the faulty replicas do about a change of view.
extension Adversary {
  /// Asks for later views, also in the names of correct replicas, and announces one without a quorum.
  func disrupt(_ random: inout RandomStream) {
    let liar = random.element(of: nodes.faulty)
    let view = (viewChanges.keys.max() ?? 0) + random.next(in: 1...group.size) + shape.skippedViews
    let signers = random.chance(percent: 30) ? nodes.correct : nodes.faulty
    let votes = signers.map { signed(PBFT.ViewChange(view: view, certificates: []), by: $0) }
    for vote in votes { send(.viewChange(vote), from: vote.isValid ? vote.signer : liar, to: nodes.correct) }
    guard nodes.faulty.contains(group.primary(of: view)) else { return }
    announce(
      view, votes: Array(Array(repeating: votes, count: group.quorum).joined().prefix(group.quorum)),
      requests: [])
  }

  /// Has every faulty replica ask for a view, without certificates.
  func ask(forView view: Int) {
    for liar in nodes.faulty {
      let vote = signed(PBFT.ViewChange(view: view, certificates: []), by: liar)
      send(.viewChange(vote), from: liar, to: nodes.correct)
    }
  }

  func react(to vote: Signed<PBFT.ViewChange>) {
    let view = vote.content.view
    guard vote.isValid, !tricks.isEmpty,
      !viewChanges[view, default: []].contains(where: { $0.signer == vote.signer })
    else { return }
    viewChanges[view, default: []].append(vote)
    let votes = viewChanges[view] ?? []
    var random = nodes.trial.stream(for: "view-\(view)-\(votes.count)")
    if votes.count == 1 { answer(vote, &random) }
    guard votes.count == group.quorum - nodes.faulty.count, !nodes.faulty.isEmpty else { return }
    let quorum = votes + nodes.faulty.map { signed(PBFT.ViewChange(view: view, certificates: []), by: $0) }
    if forgesNearMisses, nodes.faulty.contains(group.primary(of: view)), random.chance(percent: 85) {
      return sendNearMissNewViews(view, quorum, &random)
    }
    if tricks.contains(.forgeViews), random.chance(percent: 60) { return forgeNewView(view, quorum, &random) }
    guard nodes.faulty.contains(group.primary(of: view)) else { return }
    let carried = group.carriedOver(by: quorum)
    if tricks.contains(.mislead), let request = requests.last(where: { $0 != carried.last ?? nil }),
      !carried.isEmpty
    {
      // It may arrive before the new-view message that it contradicts.
      send(
        .prePrepare(proposal(request, view: view, sequence: carried.count)), from: group.primary(of: view),
        to: nodes.correct)
    }
    for proposal in announce(view, votes: quorum, requests: carried) { self.vote(on: proposal) }
    lead(view: view, from: carried.count + 1)
  }

  /// Each proposal of an earlier view with all the prepares that the adversary can show for it, which may be too few.
  func bestCertificates(before view: Int) -> [PBFT.Certificate] {
    proposals.filter { $0.assignment.content.view < view }.map { proposal in
      let assignment = proposal.assignment.content
      let own = nodes.faulty.filter { $0 != proposal.assignment.signer }.map { signed(assignment, by: $0) }
      return PBFT.Certificate(proposal, prepares: prepares[assignment, default: []] + own)
    }
  }

  func newView(_ view: Int, votes: [Signed<PBFT.ViewChange>], requests: [Signed<PBFT.Request>?])
    -> PBFT.NewView
  {
    let proposals = requests.enumerated().map { proposal($1, view: view, sequence: $0 + 1) }
    return PBFT.NewView(view: view, viewChanges: votes, prePrepares: proposals)
  }

  private var forgesNearMisses: Bool { shape.usesNearMisses && tricks.contains(.forgeViews) }

  /// Sends the faulty replicas' own view changes, once a correct replica has asked for a view.
  private func answer(_ first: Signed<PBFT.ViewChange>, _ random: inout RandomStream) {
    let view = first.content.view
    if forgesNearMisses, nodes.correct.contains(group.primary(of: view)), let liar = nodes.faulty.first {
      return sendNearMissCertificates(for: view, from: liar, &random)
    }
    forward(.viewChange(first))
    for liar in nodes.faulty where !shape.withholdsViewChanges && random.chance(percent: 75) {
      let own = PBFT.ViewChange(view: view, certificates: certificates(before: view, &random))
      send(.viewChange(signed(own, by: liar)), from: liar, to: nodes.correct)
    }
  }

  /// What a faulty replica claims to have prepared: nothing, old certificates that only it can complete, or a forgery.
  private func certificates(before view: Int, _ random: inout RandomStream) -> [PBFT.Certificate] {
    if tricks.contains(.forgeViews), random.chance(percent: 40),
      let forged = forgedCertificate(before: view, &random)
    {
      return [forged]
    }
    guard random.chance(percent: 70) else { return [] }
    var sequences: Set<Int> = []
    return bestCertificates(before: view).filter {
      group.isValid($0) && sequences.insert($0.assignment.sequence).inserted
    }
  }

  /// A certificate for a request that was never prepared with that sequence number.
  private func forgedCertificate(before view: Int, _ random: inout RandomStream) -> PBFT.Certificate? {
    guard let request = requests.last else { return nil }
    let earlier = (0..<view).last { nodes.faulty.contains(group.primary(of: $0)) } ?? view - 1
    let fake = proposal(
      request, view: earlier, sequence: (proposals.map(\.assignment.content.sequence).max() ?? 0) + 1)
    let assignment = fake.assignment.content
    let votes: [Signed<PBFT.Assignment>] =
      switch random.next(in: 0...3) {
      case 0: nodes.correct.map { signed(assignment, by: $0) }
      case 1:
        Array(repeating: signed(assignment, by: nodes.faulty[nodes.faulty.count - 1]), count: group.quorum)
      case 2: proposals.compactMap { prepares[$0.assignment.content] }.max { $0.count < $1.count } ?? []
      default: []
      }
    return PBFT.Certificate(fake, prepares: votes)
  }

  /// Announces a view with a message that is invalid, or that does not come from its primary.
  private func forgeNewView(_ view: Int, _ quorum: [Signed<PBFT.ViewChange>], _ random: inout RandomStream) {
    var votes = quorum
    var carried = group.carriedOver(by: quorum)
    switch random.next(in: 0...4) {
    case 0: votes.removeFirst()
    case 1: votes[0] = votes[votes.count - 1]
    case 2: votes[0] = signed(PBFT.ViewChange(view: view, certificates: []), by: votes[0].signer)
    case 3:
      votes[votes.count - 1] = signed(
        PBFT.ViewChange(view: view + 1, certificates: []), by: votes[votes.count - 1].signer)
    default: carried = carried.isEmpty ? [requests.last] : Array(carried.dropLast())
    }
    if votes != quorum { carried = group.carriedOver(by: votes) }
    announce(view, votes: votes, requests: carried)
    // A replica that believes it shows that by voting.
    let next = proposal(requests.last, view: view, sequence: carried.count + 1)
    send(
      .prePrepare(next), from: next.assignment.isValid ? next.assignment.signer : nodes.faulty[0],
      to: nodes.correct)
  }

  @discardableResult
  private func announce(_ view: Int, votes: [Signed<PBFT.ViewChange>], requests: [Signed<PBFT.Request>?])
    -> [PBFT.PrePrepare]
  {
    let message = newView(view, votes: votes, requests: requests)
    let sender = nodes.faulty.first { $0 == group.primary(of: view) } ?? nodes.faulty[0]
    send(.newView(message), from: sender, to: nodes.correct)
    return message.prePrepares
  }
}
