@_spi(Adversary) import LabKit

/// Valid messages with exactly one condition broken, so that no check of a replica hides that another is missing.
extension Adversary {
  /// Pre-prepares that differ from a valid one in one field.
  func nearMisses(of valid: PBFT.PrePrepare) -> [PBFT.PrePrepare] {
    let assignment = valid.assignment.content
    let null = proposal(nil, view: assignment.view, sequence: assignment.sequence)
    return [
      PBFT.PrePrepare(valid.assignment, request: nil),
      PBFT.PrePrepare(null.assignment, request: valid.request),
      PBFT.PrePrepare(
        Signed(assignment, by: valid.assignment.signer, isValid: false), request: valid.request),
    ].filter { !group.isValid($0) }
  }

  /// Sends the correct primary of a view one view change for each near miss of a certificate.
  func sendNearMissCertificates(for view: Int, from liar: NodeID, _ random: inout RandomStream) {
    // Every quorum has such a certificate anyway, so it makes no difference how much of the view change is ignored.
    let common = bestCertificates(before: view).first {
      group.isValid($0) && commitCounts[$0.assignment, default: 0] > group.maxFaulty
    }
    for forged in random.shuffled(nearMissCertificates(before: view)) {
      var certificates = [forged]
      if let common, common.assignment.sequence != forged.assignment.sequence {
        certificates.insert(common, at: random.chance(percent: 75) ? 0 : 1)
      }
      let vote = signed(PBFT.ViewChange(view: view, certificates: certificates), by: liar)
      send(.viewChange(vote), from: liar, to: [group.primary(of: view)])
    }
  }

  /// Has the faulty primary of a view send each correct replica another near miss of its new-view message.
  func sendNearMissNewViews(_ view: Int, _ quorum: [Signed<PBFT.ViewChange>], _ random: inout RandomStream) {
    let valid = newView(view, votes: quorum, requests: group.carriedOver(by: quorum))
    if random.chance(percent: 25), announceWithWrongRequest(valid) { return }
    let primary = group.primary(of: view)
    let forgeries =
      (wrongViewChanges(in: valid) + wrongPrePrepares(in: valid, &random)
      + followedForgery(in: valid, &random))
      .filter { !group.isValid($0) }.map { (message: $0, sender: primary) }
      + nodes.faulty.filter { $0 != primary }.map { (message: valid, sender: $0) }
    for (forgery, receiver) in zip(random.shuffled(forgeries), nodes.correct) {
      send(.newView(forgery.message), from: forgery.sender, to: [receiver])
      // A replica that believes it shows that by voting.
      let next = proposal(requests.last, view: view, sequence: forgery.message.prePrepares.count + 1)
      send(.prePrepare(next), from: primary, to: [receiver])
    }
  }

  private func nearMissCertificates(before view: Int) -> [PBFT.Certificate] {
    let real = bestCertificates(before: view)
    // A forgery shows only if no correct replica has a certificate for the same assignment.
    let unprepared = real.filter { commitCounts[$0.assignment] == nil }
    let short = unprepared.max { $0.prepares.count < $1.prepares.count }.map(withOnePrepareTooFew) ?? []
    let misused = real.last(where: group.isValid).map(withWrongPrePrepare) ?? []
    return (short + misused).filter { !group.isValid($0) }
  }

  /// The missing prepare is left out, or replaced by one that does not count.
  private func withOnePrepareTooFew(_ real: PBFT.Certificate) -> [PBFT.Certificate] {
    let proposed = real.prePrepare.assignment
    let votes = Array(real.prepares.filter { $0.signer != proposed.signer }.prefix(2 * group.maxFaulty - 1))
    let absent = nodes.correct.filter { !(votes + [proposed]).map(\.signer).contains($0) }
    let unrelated = proposals.map(\.assignment.content).last { $0 != real.assignment && prepares[$0] != nil }
    let fillers: [[Signed<PBFT.Assignment>]] = [
      [], [proposed], votes, absent.map { signed(real.assignment, by: $0) },
      unrelated.flatMap { prepares[$0] } ?? [],
    ]
    return fillers.map { PBFT.Certificate(real.prePrepare, prepares: votes + $0) }
  }

  /// Real prepares, with a pre-prepare that is invalid or for another assignment.
  private func withWrongPrePrepare(_ real: PBFT.Certificate) -> [PBFT.Certificate] {
    let (view, request) = (real.assignment.view, real.prePrepare.request)
    let other = requests.last { $0 != request }
    let unused = (proposals.map(\.assignment.content.sequence).max() ?? 0) + 1
    return [
      PBFT.PrePrepare(real.prePrepare.assignment, request: other),
      proposal(other, view: view, sequence: real.assignment.sequence),
      proposal(request, view: view, sequence: unused),
    ].map { PBFT.Certificate($0, prepares: real.prepares) }
  }

  /// The last view change, which is a faulty replica's, is missing or replaced by one that does not count.
  private func wrongViewChanges(in valid: PBFT.NewView) -> [PBFT.NewView] {
    let (view, votes) = (valid.view, valid.viewChanges.dropLast())
    guard let liar = valid.viewChanges.last?.signer else { return [] }
    func empty(_ view: Int) -> PBFT.ViewChange { PBFT.ViewChange(view: view, certificates: []) }
    let fillers: [[Signed<PBFT.ViewChange>]] = [
      [], Array(votes.suffix(1)), [Signed(empty(view), by: liar, isValid: false)],
      [signed(empty(view - 1), by: liar)],
    ]
    return fillers.map { PBFT.NewView(view: view, viewChanges: votes + $0, prePrepares: valid.prePrepares) }
  }

  /// One pre-prepare is added, is for another request, or has a forged signature.
  private func wrongPrePrepares(in valid: PBFT.NewView, _ random: inout RandomStream) -> [PBFT.NewView] {
    let (view, right) = (valid.view, valid.prePrepares)
    var lists = [right + [proposal(requests.last, view: view, sequence: right.count + 1)]]
    if !right.isEmpty {
      let index = random.next(in: 0...right.count - 1)
      let (assignment, request) = (right[index].assignment, right[index].request)
      let replacements = [
        proposal(nil, view: view, sequence: index + 1),
        proposal(requests.last { $0 != request }, view: view, sequence: index + 1),
        PBFT.PrePrepare(Signed(assignment.content, by: assignment.signer, isValid: false), request: request),
      ]
      lists += replacements.map { Array(right[..<index]) + [$0] + right[(index + 1)...] }
    }
    return lists.map { PBFT.NewView(view: view, viewChanges: valid.viewChanges, prePrepares: $0) }
  }

  /// The pre-prepares follow an invalid certificate, so the message is invalid however much a replica ignores.
  private func followedForgery(in valid: PBFT.NewView, _ random: inout RandomStream) -> [PBFT.NewView] {
    guard let liar = valid.viewChanges.last?.signer else { return [] }
    let messages = random.shuffled(nearMissCertificates(before: valid.view)).map { forged in
      var carried = valid.prePrepares.map(\.request)
      carried += Array(repeating: nil, count: max(0, forged.assignment.sequence - carried.count))
      carried[forged.assignment.sequence - 1] = forged.prePrepare.request
      let vote = signed(PBFT.ViewChange(view: valid.view, certificates: [forged]), by: liar)
      return newView(valid.view, votes: [vote] + valid.viewChanges.dropLast(), requests: carried)
    }
    return Array(messages.prefix(2))
  }

  /// Attaches a wrong request to the last pre-prepare, and proposes that request too. Returns false if there is none.
  private func announceWithWrongRequest(_ valid: PBFT.NewView) -> Bool {
    guard let last = valid.prePrepares.last, let other = requests.last(where: { $0 != last.request }) else {
      return false
    }
    let primary = group.primary(of: valid.view)
    let forged = PBFT.NewView(
      view: valid.view, viewChanges: valid.viewChanges,
      prePrepares: valid.prePrepares.dropLast() + [PBFT.PrePrepare(last.assignment, request: other)])
    // A replica that takes the requests from the certificates may enter the view, so the checkers allow that.
    if send(.newView(forged), from: primary, to: nodes.correct) {
      nodes.didSend(.newView(valid), primary, nodes.correct)
    }
    let rival = proposal(other, view: valid.view, sequence: valid.prePrepares.count)
    send(.prePrepare(rival), from: primary, to: nodes.correct)
    return true
  }
}

extension PBFT.Certificate {
  var assignment: PBFT.Assignment { prePrepare.assignment.content }
}
