import LabKit

/// Stage BC. Stored properties go into `PBFTReplica.swift`.
extension PBFTReplica {
  /// A client's request. The primary gives it the next sequence number.
  mutating func receive(request: Signed<PBFT.Request>, _ context: inout Context<Self>) {
    notImplemented()
  }

  /// The primary's proposal. A backup that accepts it sends a prepare.
  mutating func receive(prePrepare proposal: PBFT.PrePrepare, _ context: inout Context<Self>) {
    notImplemented()
  }

  /// A backup's vote. It may arrive before the pre-prepare.
  mutating func receive(prepare vote: Signed<PBFT.Assignment>, _ context: inout Context<Self>) {
    notImplemented()
  }

  /// The sender says that it has a prepared certificate.
  mutating func receive(
    commit assignment: PBFT.Assignment, from sender: NodeID, _ context: inout Context<Self>
  ) {
    notImplemented()
  }
}
