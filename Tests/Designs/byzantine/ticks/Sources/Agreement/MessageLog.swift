import LabKit

/// The normal case's messages, by view and sequence number.
struct MessageLog: Hashable, Sendable {
  struct Slot: Hashable, Sendable {
    var proposal: PBFT.PrePrepare?
    var prepares: [Signed<PBFT.Assignment>] = []
    var commits: Ballot<PBFT.Digest> = Ballot()
    var isPrepared: Bool = false
  }

  private var slots: [Int: [Int: Slot]] = [:]

  subscript(assignment: PBFT.Assignment) -> Slot {
    get { slots[assignment.view]?[assignment.sequence] ?? Slot() }
    set { slots[assignment.view, default: [:]][assignment.sequence] = newValue }
  }

  mutating func discard(before view: Int) { slots = slots.filter { $0.key >= view } }
}
