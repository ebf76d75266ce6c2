import LabKit
import Runner

extension Trial {
  /// Drives clients for a time, which shrinking may shorten.
  ///
  /// - Parameters:
  ///   - condition: Ends the work early once it is false.
  ///   - step: Issues the requests that are due and lets some time pass. It gets the time at which the work ends.
  package func driveClients(
    milliseconds: Int, while condition: () -> Bool = { true }, step: (_ end: Int) throws -> Void
  ) throws {
    try offerHandOver(beforeWaiting: milliseconds)
    let end = nowMilliseconds + working(milliseconds)
    while nowMilliseconds < end, condition() {
      try withoutHandOver { try step(end) }
      try handOverIfSituationIsReached()
    }
  }

  /// Drives clients until a condition holds, and returns false if it does not within the time.
  package func driveClients(
    until condition: () throws -> Bool, withinMilliseconds limit: Int, step: (_ end: Int) throws -> Void
  ) throws -> Bool {
    try offerHandOver()
    let end = nowMilliseconds + timeLimit(limit)
    while try !condition() {
      guard nowMilliseconds < end else { return false }
      try withoutHandOver { try step(end) }
      try handOverIfSituationIsReached()
    }
    return true
  }

  /// Tells a provided node how to behave. Its reply is not needed, and shrinking cannot remove the request.
  package func arrange(_ body: some WireValue, at node: Int, client: Int = 2) {
    _ = request(body, to: node, client: client, isStep: false)
  }

  /// Restarts the nodes that are down.
  package func restartCrashedNodes() { boot(nodes.filter { !isUp[$0] }) }

  /// Starts an audit: ends the network's faults, and crashes and restarts the nodes together, so that none can learn from
  /// another what it has lost.
  package func restartForAudit(_ nodes: some Collection<Int>) throws {
    try endScript()
    heal()
    setAllLinks(LinkProfile())
    for node in nodes { crash(node) }
    try pass(milliseconds: 1)
    boot(nodes)
    try pass(milliseconds: 1)
  }

  /// Cancels the planned crashes, and restarts the nodes that are down, also one whose crash was just due.
  package func endCrashes(planned strikes: [Int]) throws {
    for strike in strikes { unwatch(strike) }
    try advance(milliseconds: 1)
    restartCrashedNodes()
    try advance(milliseconds: 1)
  }

  /// Starts a scenario's fault-free phase: heals the network, then lets `restart` bring the nodes back.
  package func endFaults(restart: () throws -> Void) rethrows {
    heal()
    setAllLinks(LinkProfile())
    try restart()
  }
}
