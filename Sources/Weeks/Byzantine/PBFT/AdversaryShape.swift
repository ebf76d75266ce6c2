import Runner
import Workloads

/// How the adversary varies its tricks in a full seed. In a scripted seed, all of these are off.
struct AdversaryShape {
  /// A message that faulty replicas keep sending while a client waits, and that must not restart a timer.
  enum Distraction {
    case repeatedRequest, repeatedViewChange, nullProposal, replayedProposal

    var isProposal: Bool { self == .nullProposal || self == .replayedProposal }
  }

  /// How many requests a faulty primary of view 0 orders correctly before it lies.
  var honestProposals: Int
  /// Whether a faulty primary stops after a proposal that is just enough, or just too little, for a certificate.
  let endsAtThreshold: Bool
  /// Whether lies are also valid messages with exactly one condition broken.
  let usesNearMisses: Bool
  /// Whether faulty replicas forward the signed votes of correct ones.
  let forwardsVotes: Bool
  /// Whether the correct replicas must complete a view change's quorum by themselves.
  let withholdsViewChanges: Bool
  /// How many views faulty replicas skip, in addition, when they ask for a needless one.
  let skippedViews: Int
  let distraction: Distraction?

  init(_ trial: Trial, requestCount: Int) {
    let swarm = Swarm(trial)
    honestProposals = swarm.shape("honest-proposals", 0, in: 0...max(0, requestCount - 1))
    endsAtThreshold = swarm.shapeHas("threshold")
    usesNearMisses = swarm.shape("near-misses", false, or: true, true, true, true)
    forwardsVotes = swarm.shapeHas("forwarding")
    withholdsViewChanges = swarm.shapeHas("withholding")
    skippedViews = swarm.shape("skipped-views", 0, in: 0...500)
    distraction = swarm.shape(
      "distraction", nil, or: .repeatedRequest, .repeatedViewChange, .nullProposal, .replayedProposal)
  }
}
