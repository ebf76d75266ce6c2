import LabKit
import Runner
import Workloads

/// The time and the traffic between a request and its retry. The usual amount of each is zero, which adds nothing to a run.
extension CafeRun {
  /// Finds a client that gives up, or whose backoff has no limit.
  func askDuringOutage() throws {
    let outageMilliseconds = Swarm(trial).shape("outage", 0, in: 0...60_000)
    guard outageMilliseconds > 0 else { return }
    trial.isolate([Self.server])
    try ask(.echo("anyone"), waiting: 0)
    try trial.advance(milliseconds: outageMilliseconds)
  }

  /// Finds a server that forgets an id after some time, or after some more orders.
  func orderWithLateRetry() throws {
    let swarm = Swarm(trial)
    let pauseMilliseconds = swarm.shape("pause", 0, in: 0...600_000)
    let jumpHours = swarm.shape("clock-jump", 0, in: 0...48)
    let laterOrders = swarm.shape("later-orders", 0, in: 0...200)
    guard pauseMilliseconds > 0 || jumpHours > 0 || laterOrders > 0 else { return }

    // Every confirmation is lost, so the client keeps retrying orders that the server has processed.
    trial.command(.cut(from: Self.server, to: Self.client, true))
    try ask(.order("tea"), waiting: 20)
    trial.command(.pause(node: Self.client))
    try trial.advance(milliseconds: pauseMilliseconds)
    trial.command(
      .setClock(node: Self.server, driftPartsPerMillion: 0, wallOffsetMicroseconds: jumpHours * 3_600_000_000)
    )
    trial.command(.resume(node: Self.client))
    for _ in 0..<laterOrders { try ask(.order("cake"), waiting: 0) }
    try trial.advance(milliseconds: 200)
    // The server may keep fewer ids on its disk than in its memory.
    trial.crash(Self.server)
    try trial.endFaults()
    try trial.advance(milliseconds: 200)
  }
}
