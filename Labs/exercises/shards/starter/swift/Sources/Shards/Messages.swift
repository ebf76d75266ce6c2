import LabKit

/// What a group puts into its log. Add cases as you like.
enum Entry: Codable, Hashable {
  case request(StoreRequest)
}

/// The provided nodes use the first five cases, so leave those as they are. Add your own for messages between replicas.
enum ReplicaMessage: ProjectValue {
  /// To your group's log: append this entry.
  case propose(entry: OpaqueValue<Entry>)
  /// From the log: entries with consecutive indices. The log's first index is 1.
  case committed(first: Int, entries: [OpaqueValue<Entry>])
  /// To the log: never send this replica the entries up to this index again.
  case applied(index: Int)
  /// To the controller: send the configuration with this number, if it exists.
  case query(number: Int)
  /// From the controller.
  case configuration(Configuration)
}
