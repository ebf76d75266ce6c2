/// A rule that only the scenarios which teach it test, so that breaking it does not cost the points of all others.
enum StoreTopic {
  /// The keys are spread over all nodes, and stored only on their replicas.
  case partitioning
  /// Every request that succeeds has heard from its quorum, whatever the faults.
  case quorumSizes
  /// Requests for one key succeed although they are pending on one node together.
  case concurrentRequests
  /// Keys may be empty, similar, full of separators, or named after disk keys.
  case unusualKeys
  /// Values may be empty, long, or equal to others.
  case unusualValues
  /// The random faults may set the wall clocks.
  case wrongClocks
  /// The context of a read covers a deletion that it does not list.
  case contextOfDeletion
  /// A confirmed hint leaves the disk.
  case hintRemoval
}
