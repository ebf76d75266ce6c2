import LabKit

/// Stage BD. Stage BC passes with these functions empty.
extension PBFTReplica {
  /// Called when a timer fires. Setting a running timer again reschedules it.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {}

  /// A replica asks for a new view.
  mutating func receive(viewChange vote: Signed<PBFT.ViewChange>, _ context: inout Context<Self>) {}

  /// The sender claims to start a new view.
  mutating func receive(
    newView announcement: PBFT.NewView, from sender: NodeID, _ context: inout Context<Self>
  ) {}
}
