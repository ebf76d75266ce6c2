/// A check that only the scenarios which teach its rule make, so that one mistake does not cost every point.
enum ExtraCheck {
  /// Every node replies to a proposal.
  case proposalReplies
  /// A command is applied at the index and in the term of its `.accepted`.
  case acceptedIndices
  /// A command is applied with the payload that was proposed.
  case payloads
  /// Entries that every follower has are not sent again.
  case resending
  /// A leader commits no entry of an earlier term by counting replicas, even if that entry then survives.
  case olderEntries
  /// Compacted entries leave the log and the disk.
  case discarding
  /// Old writes are still recognized after all nodes have restarted.
  case sessions
  /// A leader replies to every client.
  case clientReplies
  /// One more membership change succeeds, because the script allows all of its own to be refused.
  case membershipChange
  /// A leader replies to a request for a membership change.
  case membershipReplies
}
