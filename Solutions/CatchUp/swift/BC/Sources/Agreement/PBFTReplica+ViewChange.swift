import LabKit

/// Stage BD. No timer is set yet, so `BD.silent` stalls without reaching these functions.
extension PBFTReplica {
  /// Called when a timer fires. Setting a running timer again reschedules it.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    notImplemented()
  }

  /// A replica asks for a new view.
  mutating func receive(viewChange vote: Signed<PBFT.ViewChange>, _ context: inout Context<Self>) {
    notImplemented()
  }

  /// The sender claims to start a new view.
  mutating func receive(
    newView announcement: PBFT.NewView, from sender: NodeID, _ context: inout Context<Self>
  ) {
    notImplemented()
  }
}
