import LabKit

/// The point at which a script stopped for random faults. It is thrown to leave the script.
public struct HandOver: Error, Sendable {
  /// The nodes that the script's situation or its latest faults were about, the latest first.
  public let nodes: [Int]
  /// How long the script was about to wait, if that is long; otherwise 0.
  public let waitMilliseconds: Int

  /// Creates a hand-over, for a script that decides on it by itself.
  package init(nodes: [Int], waitMilliseconds: Int = 0) {
    self.nodes = nodes
    self.waitMilliseconds = waitMilliseconds
  }
}

/// When a full seed's script hands over.
enum HandOverPlan {
  case atSituation
  /// After the script's first fault, one offer in so many is taken.
  case atRandom(oneIn: Int)
}

extension Trial {
  private static let longWaitMilliseconds: Int = 2_000
  private static let maxInvolvedNodes: Int = 2

  func planHandOver(hasSituation: Bool) {
    var stream = RandomStream(seed: Mixing.combine(seed, stableHash("hand-over")))
    handOverState.plan =
      hasSituation && stream.chance(partsPerMillion: 600_000)
      ? .atSituation : .atRandom(oneIn: stream.element(of: [3, 8, 24]))
  }

  /// Runs a script, which may hand over at its steps or at its end, and returns whether it has.
  package func allowingHandOver(_ script: () throws -> Void) throws -> Bool {
    precondition(!handOverState.isInScript && handOver == nil)
    do {
      handOverState.isInScript = true
      defer { handOverState.isInScript = false }
      try script()
      try handOverIfPlanned()
      return false
    } catch let handOver as HandOver {
      // Leaving `always` or `withoutHandOver` halfway would break their promise.
      precondition(handOverState.uninterruptibleDepth == 0)
      try endScript()
      handOverState.handOver = handOver
      return true
    }
  }

  /// Marks a point between two steps of a script at which it may hand over.
  ///
  /// `advance(milliseconds:)` and the clients' work do that. A workload adds its other safe points.
  public func offerHandOver(beforeWaiting milliseconds: Int = 0) throws {
    try handOverIfSituationIsReached()
    guard case .atRandom(let oneIn) = handOverState.plan, !handOverState.involvedNodes.isEmpty else { return }
    let isLong = milliseconds >= Self.longWaitMilliseconds
    // A step keeps its number when shrinking leaves out others, so a shrunk run hands over at the same one.
    guard
      Mixing.reduce(Mixing.combine(seed, UInt64(shrinking.steps.count)), to: 1...(isLong ? 2 : oneIn)) == 1
    else {
      return
    }
    try handOverIfPlanned(waitMilliseconds: isLong ? milliseconds : 0)
  }

  /// Marks a point within a wait at which the script may hand over, so that it does soon after the situation.
  public func handOverIfSituationIsReached() throws {
    if handOverState.hasReachedSituation, case .atSituation = handOverState.plan { try handOverIfPlanned() }
  }

  /// Marks the last point at which the script may hand over, such as before final checks that cannot be repeated.
  public func handOverIfPlanned() throws { try handOverIfPlanned(waitMilliseconds: 0) }

  /// Lets the script run to its end.
  public func cancelHandOver() { handOverState.plan = nil }

  /// Runs a part of a script that must not be left halfway, such as a request that the workload does not know about.
  public func withoutHandOver<Result>(_ body: () throws -> Result) rethrows -> Result {
    handOverState.uninterruptibleDepth += 1
    defer { handOverState.uninterruptibleDepth -= 1 }
    return try body()
  }

  /// Names nodes for the nemesis to aim at after a hand-over. Crashes and partitions name theirs by themselves.
  public func involve(_ nodes: [Int]) {
    guard handOverState.plan != nil else { return }
    handOverState.involvedNodes = Array(
      (nodes + handOverState.involvedNodes.filter { !nodes.contains($0) }).prefix(Self.maxInvolvedNodes))
  }

  private func handOverIfPlanned(waitMilliseconds: Int) throws {
    guard handOverState.plan != nil, handOverState.isInScript, handOverState.uninterruptibleDepth == 0
    else { return }
    handOverState.plan = nil
    throw HandOver(nodes: handOverState.involvedNodes, waitMilliseconds: waitMilliseconds)
  }
}
