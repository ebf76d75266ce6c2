/// A stage's clients and checkers, which continue a script and end its run.
public protocol StageDriver: AnyObject {
  /// Continues from wherever a script stopped: runs the stage's workload under its nemesis, ends the faults, and runs every
  /// checker. The script's network faults and crashes are still in effect, and requests may be in flight.
  func takeOver() throws
  /// Restarts every node and reads back everything that was acknowledged. It does nothing in a stage without durability.
  func audit() throws
}

extension Trial {
  /// Sets the driver of this run. A later one replaces an earlier one.
  public func register(_ driver: any StageDriver) {
    // The driver refers to the trial, and only `perform` ends that cycle.
    if handOverState.isPerforming { handOverState.driver = driver }
  }

  private func begin(_ handOver: HandOver) throws {
    try endScript()
    handOverState.handOver = handOver
  }

  /// Runs a script, then the driver's part if the script hands over, and then the audit.
  func perform(_ script: (Trial) throws -> Void) throws {
    handOverState.isPerforming = true
    defer {
      handOverState.driver = nil
      observers.all = []
      handOverState.isPerforming = false
    }
    do {
      try script(self)
      try handOverIfPlanned()
    } catch let handOver as HandOver {
      try begin(handOver)
      try handOverState.driver?.takeOver()
    }
    try auditing { try handOverState.driver?.audit() }
  }
}
