import Events
import LabKit
import Testing

/// The tests with which `lab next` checks steps of stage 3D.
@Suite(.serialized) struct Steps3D {
  /// Configures the participants, and starts the order o1.
  private func start(
    _ behaviours: [SagaStep: Arrangement.Manner], seed: UInt64 = 1, link: LinkProfile = LinkProfile()
  ) throws -> SagaCluster {
    let cluster = try SagaCluster(as: "saga", seed: seed)
    for (step, behaviour) in behaviours { try cluster.arrange(step, of: "o1", behaviour) }
    for node in 1..<cluster.service {
      try cluster.world.perform(.setLink(from: node, to: cluster.service, link))
      try cluster.world.perform(.setLink(from: cluster.service, to: node, link))
    }
    try requireEqual(cluster.ask(.start(order: "o1")), .started, "the reply to a start")
    return cluster
  }

  /// Returns as soon as o1 is no longer reported as running, or after 5 s.
  private func awaitOutcome(in cluster: SagaCluster) throws -> SagaReply? {
    let end = cluster.world.now + SagaBounds.decisionMilliseconds * 1_000
    while cluster.world.now < end, try cluster.outcome(of: "o1") == .running {
      try cluster.advance(milliseconds: 1)
    }
    return try cluster.outcome(of: "o1")
  }

  /// Requires all steps to be done if the order is completed, and none if it is cancelled.
  private func requireSteps(matching outcome: SagaReply?, in cluster: SagaCluster) throws {
    let done = cluster.standing.sorted()
    if outcome == .completed {
      try requireEqual(done, SagaStep.allCases, "the steps that are done when the order is completed")
    } else {
      try requireEqual(done, [], "the steps that are done when the order is cancelled")
    }
  }

  /// Crashes a node for 500 ms during the payment. The saga must then end without any request.
  private func requireRecovery(fromCrashOf node: Int, _ situation: String) throws {
    let cluster = try start([.payment: .init(milliseconds: 300)])
    try cluster.advance(untilBegun: .payment)
    try cluster.crash(node)
    try cluster.advance(milliseconds: 500)
    try cluster.boot(node)
    try cluster.advance(milliseconds: SagaBounds.settleMilliseconds)
    let outcome = try cluster.outcome(of: "o1")
    let seen = outcome.map { "\($0)" } ?? "no reply"
    try #require(
      outcome == .completed || outcome == .cancelled,
      "expected the saga to end within 15 s of \(situation), got \(seen)")
    try requireSteps(matching: outcome, in: cluster)
  }

  @Test func stepsRunOneAfterAnother() throws {
    let cluster = try start([.payment: .init(milliseconds: 600)])
    try requireEqual(cluster.outcome(of: "o2"), .noSuchOrder, "the outcome of an unknown order")
    try cluster.advance(milliseconds: 500)
    try requireEqual(
      cluster.steps(.begun).sorted(), [.order, .payment], "the steps begun during the payment")
    try requireEqual(cluster.outcome(of: "o1"), .running, "the outcome during the payment")
    try requireEqual(awaitOutcome(in: cluster), .completed, "the outcome after 5 s")
    try requireSteps(matching: .completed, in: cluster)
  }

  @Test func aFailureUndoesTheEarlierSteps() throws {
    for failed in SagaStep.allCases.dropLast() {
      let cluster = try start([failed: .init(refuses: true)])
      try requireEqual(awaitOutcome(in: cluster), .cancelled, "the outcome after the \(failed) step failed")
      try requireSteps(matching: .cancelled, in: cluster)
      try cluster.advance(milliseconds: 100)
      let earlier = SagaStep.allCases.filter { $0 < failed }
      try requireEqual(cluster.steps(.undone), earlier.reversed(), "the order of the compensations")
      let unrequested = cluster.steps(.blocked).filter { $0 > failed }
      try requireEqual(unrequested, [], "the steps that were compensated but never requested")
    }
  }

  @Test func duplicateRepliesChangeNothing() throws {
    let link = LinkProfile(delayMicroseconds: 1_000...100_000, duplicationPartsPerMillion: 1_000_000)
    for seed in UInt64(1)...6 {
      let refuses = seed > 2
      let expected: SagaReply = refuses ? .cancelled : .completed
      let cluster = try start([.shipping: .init(refuses: refuses)], seed: seed, link: link)
      try requireEqual(awaitOutcome(in: cluster), expected, "the outcome with duplicate messages")
      try requireSteps(matching: expected, in: cluster)
      for _ in 0..<200 {
        try cluster.advance(milliseconds: 2)
        try requireEqual(cluster.outcome(of: "o1"), expected, "the outcome of a saga that had already ended")
      }
    }
  }

  @Test func unansweredRequestsAreRetried() throws {
    var cluster = try start([.confirmation: .init(timesPutOff: 3)])
    try requireEqual(
      awaitOutcome(in: cluster), .completed, "the outcome after 5 s, with 3 temporary refusals")
    try requireSteps(matching: .completed, in: cluster)
    let busy = Arrangement.Manner(timesPutOff: 3)
    cluster = try start([.order: busy, .payment: busy, .inventory: busy, .shipping: .init(refuses: true)])
    try requireEqual(
      awaitOutcome(in: cluster), .cancelled, "the outcome after 5 s, with 9 temporary refusals")
    try requireSteps(matching: .cancelled, in: cluster)
    try requireRecovery(fromCrashOf: SagaStep.payment.participant.number, "a participant's restart")
    try requireRecovery(fromCrashOf: cluster.service, "the orchestrator's restart")
  }

  @Test func aSlowStepTimesOut() throws {
    var cluster = try start([.inventory: .init(milliseconds: 8_000)])
    try requireEqual(awaitOutcome(in: cluster), .cancelled, "the outcome after 5 s, with a step of 8 s")
    try cluster.advance(milliseconds: 8_000)
    try requireSteps(matching: .cancelled, in: cluster)
    let slow = Arrangement.Manner(milliseconds: 950)
    cluster = try start([.order: slow, .payment: slow, .inventory: slow])
    try requireEqual(awaitOutcome(in: cluster), .completed, "the outcome with three steps of 950 ms each")
  }
}
