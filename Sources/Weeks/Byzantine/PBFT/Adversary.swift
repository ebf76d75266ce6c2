@_spi(Adversary) import LabKit
import Runner

/// Controls the faulty replicas of a run. It reads every message, and signs only in the names of those replicas.
final class Adversary {
  /// What the faulty replicas may do. Without any, they stay silent.
  enum Trick: CaseIterable {
    /// As backups, they vote, but only towards some replicas.
    case vote
    /// They repeat and forge votes, vote for other digests and views, and pose as the primary or as a client.
    case cheat
    /// They send wrong results to clients.
    case misinform
    /// As the primary, they propose to some replicas only, and then stop.
    case lead
    /// As the primary, they also equivocate, forge and replay.
    case mislead
    /// They ask for views that no correct replica wants.
    case disrupt
    /// They forge certificates and new-view messages.
    case forgeViews
  }

  var nodes: FaultyNodes<PBFTNumber, PBFTMessage>
  let group: ReplicaGroup
  var tricks: Set<Trick>
  var shape: AdversaryShape

  /// The clients' requests, in the order of their first appearance.
  var requests: [Signed<PBFT.Request>] = []
  /// The valid pre-prepares, in the order of their first appearance.
  var proposals: [PBFT.PrePrepare] = []
  /// The correct replicas' prepares and view changes.
  var prepares: [PBFT.Assignment: [Signed<PBFT.Assignment>]] = [:]
  var viewChanges: [Int: [Signed<PBFT.ViewChange>]] = [:]
  /// How many correct replicas have sent a commit for each assignment.
  private(set) var commitCounts: [PBFT.Assignment: Int] = [:]
  /// The view that a faulty primary has started, its next sequence number, and how many more it will use.
  var leadership: (view: Int, next: Int, remaining: Int)?
  private var lastTotals: [NodeID: (timestamp: Int, total: Int)] = [:]

  init(_ nodes: FaultyNodes<PBFTNumber, PBFTMessage>, tricks: Set<Trick>, shape: AdversaryShape) {
    self.nodes = nodes
    self.shape = shape
    self.tricks = tricks
    group = ReplicaGroup(size: nodes.trial.firstMembers)
    if nodes.faulty.contains(group.primary(of: 0)) { lead(view: 0, from: 1) }
  }

  /// Reacts to a message that a correct node has sent.
  func see(_ message: PBFTMessage) {
    switch message {
    case .request(let request):
      guard request.isValid, !requests.contains(request) else { return }
      requests.append(request)
      react(to: request)
    case .prePrepare(let proposal): vote(on: proposal)
    case .newView(let news): for proposal in news.prePrepares { vote(on: proposal) }
    case .prepare(let vote):
      if !prepares[vote.content, default: []].contains(vote) {
        if prepares[vote.content] == nil { forward(message) }
        prepares[vote.content, default: []].append(vote)
      }
    case .viewChange(let vote): react(to: vote)
    case .commit(let assignment): commitCounts[assignment, default: 0] += 1
    case .reply: break
    }
  }

  /// A client has accepted a result, which the faulty replicas will replay to it.
  func see(total: Int, at client: NodeID) {
    lastTotals[client] = requests.last { $0.signer == client }.map { ($0.content.timestamp, total) }
  }

  /// Returns false if shrinking has removed this lie.
  @discardableResult
  func send(_ message: PBFTMessage, from sender: NodeID, to receivers: [NodeID]) -> Bool {
    nodes.send(message, from: sender, to: receivers)
  }

  /// A pre-prepare in a replica's name. Its signature is valid only if that replica is faulty.
  func proposal(_ request: Signed<PBFT.Request>?, view: Int, sequence: Int, by signer: NodeID? = nil)
    -> PBFT.PrePrepare
  {
    let assignment = PBFT.Assignment(view: view, sequence: sequence, digest: request?.content.digest ?? .null)
    return PBFT.PrePrepare(signed(assignment, by: signer ?? group.primary(of: view)), request: request)
  }

  /// A signature, which is a forgery unless its signer is faulty.
  func signed<Content>(_ content: Content, by signer: NodeID) -> Signed<Content> {
    Signed(content, by: signer, isValid: nodes.faulty.contains(signer))
  }

  /// A request that its client never sent: with a forged signature, or with that of a faulty replica.
  func forgery(like request: Signed<PBFT.Request>, _ random: inout RandomStream) -> Signed<PBFT.Request> {
    let content = PBFT.Request(
      client: request.content.client, timestamp: request.content.timestamp + 1, amount: 1_000_000)
    return signed(content, by: random.chance(percent: 50) ? content.client : nodes.faulty[0])
  }

  private func react(to request: Signed<PBFT.Request>) {
    guard let first = nodes.faulty.first else { return }
    var random = nodes.trial.stream(for: "request-\(request.content)")
    let (client, timestamp) = (request.content.client, request.content.timestamp)
    if tricks.contains(.misinform) {
      let old = lastTotals[client].flatMap { random.chance(percent: 40) ? $0 : nil }
      // The near miss is the previous total with the current timestamp.
      let answered = shape.usesNearMisses ? timestamp : old?.timestamp ?? timestamp
      let reply = PBFTMessage.reply(view: 0, timestamp: answered, total: old?.total ?? 666)
      for liar in nodes.faulty { send(reply, from: liar, to: [client, client]) }
    }
    if tricks.contains(.cheat), random.chance(percent: 40) {
      let old = random.element(of: requests)
      send(
        .request(random.chance(percent: 50) ? old : forgery(like: request, &random)), from: first,
        to: random.some(of: nodes.correct))
    }
    if tricks.contains(.cheat), random.chance(percent: 30) {
      let last = proposals.last?.assignment.content
      let view = (last?.view ?? 0) + random.element(of: [0, 0, group.size])
      let signer = random.chance(percent: 50) ? first : group.primary(of: view)
      // A primary's own signature would make this a real proposal.
      if !nodes.faulty.contains(group.primary(of: view)) || view != last?.view ?? 0 {
        send(
          .prePrepare(proposal(request, view: view, sequence: (last?.sequence ?? 0) + 2, by: signer)),
          from: first, to: nodes.correct)
      }
    }
    if tricks.contains(.disrupt) { disrupt(&random) }
    propose(request)
  }

  /// Has the faulty replicas prepare and commit a valid proposal, as far as it suits them.
  func vote(on proposal: PBFT.PrePrepare) {
    guard group.isValid(proposal), !proposals.contains(proposal) else { return }
    proposals.append(proposal)
    let assignment = proposal.assignment.content
    var random = nodes.trial.stream(for: "vote-\(assignment)")
    for liar in nodes.faulty where tricks.contains(.vote) {
      let percent = random.element(of: [0, 40, 100])
      if liar != proposal.assignment.signer {
        send(
          .prepare(signed(assignment, by: liar)), from: liar,
          to: random.some(of: nodes.correct, percent: percent))
      }
      send(.commit(assignment), from: liar, to: random.some(of: nodes.correct, percent: percent))
    }
    guard tricks.contains(.cheat), !nodes.faulty.isEmpty else { return }
    let (liar, victim) = (random.element(of: nodes.faulty), random.element(of: nodes.correct))
    let repeated = Array(repeating: victim, count: group.quorum)
    switch random.next(in: 0...5) {
    case 0: send(.prepare(signed(assignment, by: liar)), from: liar, to: repeated)
    case 1: send(.commit(assignment), from: liar, to: repeated)
    case 2:
      for name in nodes.correct { send(.prepare(signed(assignment, by: name)), from: liar, to: [victim]) }
    case 3: send(.prepare(proposal.assignment), from: liar, to: nodes.correct)
    default:
      let other =
        random.chance(percent: 50)
        ? PBFT.Assignment(view: assignment.view + 1, sequence: assignment.sequence, digest: assignment.digest)
        : PBFT.Assignment(view: assignment.view, sequence: assignment.sequence, digest: .null)
      send(.prepare(signed(other, by: liar)), from: liar, to: nodes.correct)
      send(.commit(other), from: liar, to: nodes.correct)
    }
  }
}
