import LabKit

/// A client of PBFT. It has one request at a time. Stage BC.
public struct PBFTClient: PBFTNode {
  let id: NodeID
  let replicas: [NodeID]

  /// Creates a client. `members` lists the replicas.
  public init(id: NodeID, members: [NodeID]) {
    self.id = id
    replicas = members
  }

  /// Shown in diagrams; never checked.
  public var status: PBFTStatus { PBFTStatus() }

  /// The user wants to add `request.value`. Reply with the new total once you can trust it.
  public mutating func handle(_ request: PBFTNumber, replyTo token: Token, _ context: inout Context<Self>) {
    notImplemented()
  }

  /// Handles `.reply`.
  public mutating func receive(_ message: PBFTMessage, from sender: NodeID, _ context: inout Context<Self>) {
    notImplemented()
  }

  /// The network loses nothing, so a client that asks every replica needs no timer.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {}
}
