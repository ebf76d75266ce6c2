/// How far a trial is in passing from its script to the stage's driver.
struct HandOverState {
  var handOver: HandOver?
  var hasReachedSituation: Bool = false
  var driver: (any StageDriver)?
  /// Whether a scenario is running, which lets go of the driver at its end.
  var isPerforming: Bool = false
  /// Whether a script is running that the runner can continue.
  var isInScript: Bool = false
  /// Nil unless the script is still going to hand over.
  var plan: HandOverPlan?
  var involvedNodes: [Int] = []
  /// How many calls of `withoutHandOver` are in progress.
  var uninterruptibleDepth: Int = 0
}

extension Trial {
  /// Nil until the script has handed over to the driver.
  public var handOver: HandOver? { handOverState.handOver }
  /// Whether the trace has shown the scenario's situation.
  public var hasReachedSituation: Bool { handOverState.hasReachedSituation }
}
