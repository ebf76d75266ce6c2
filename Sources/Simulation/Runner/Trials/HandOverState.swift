/// How far a trial is in passing from its script to random faults.
struct HandOverState {
  var handOver: HandOver?
  var hasReachedSituation: Bool = false
  /// Whether a script is running that the runner can continue.
  var isInScript: Bool = false
  /// Nil unless the script is still going to hand over.
  var plan: HandOverPlan?
  var involvedNodes: [Int] = []
  /// How many calls of `withoutHandOver` are in progress.
  var uninterruptibleDepth: Int = 0
}

extension Trial {
  /// Nil until the script has handed over.
  public var handOver: HandOver? { handOverState.handOver }
  /// Whether the trace has shown the scenario's situation.
  public var hasReachedSituation: Bool { handOverState.hasReachedSituation }
}
