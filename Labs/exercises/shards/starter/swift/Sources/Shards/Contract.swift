import LabKit

// What a replica exchanges with clients, and where the nodes are. Leave this file as it is.

/// A client's `sequence` grows with each operation, and a retry repeats it.
enum StoreRequest: ProjectValue {
  case get(key: String, client: Int, sequence: Int)
  /// Adds `text` to the end of the key's value.
  case append(key: String, text: String, client: Int, sequence: Int)

  var key: String {
    switch self {
    case .get(let key, _, _), .append(let key, _, _, _): key
    }
  }
}

enum StoreReply: ProjectValue {
  /// The reply to `get`. A key's value is "" at first.
  case value(text: String)
  /// The reply to `append`.
  case done
  /// This group does not serve the key's shard now.
  case wrongGroup
}

struct Configuration: Codable, Hashable {
  static let initial = Configuration(number: 0, owners: [1, 1, 2, 2])

  let number: Int
  /// `owners[shard]` is a group.
  let owners: [Int]

  func shards(of group: Int) -> [Int] { owners.indices.filter { owners[$0] == group } }
}

enum Layout {
  static let controller: NodeID = 1

  /// One of the shards 0 to 3. Keys are "k0", "k1" and so on.
  static func shard(of key: String) -> Int { (Int(key.dropFirst()) ?? 0) % 4 }

  /// One of the groups 1 to 3.
  static func group(of replica: NodeID) -> Int { (replica.number - 3) / 2 }

  static func replicas(of group: Int) -> [NodeID] { [NodeID(2 * group + 3), NodeID(2 * group + 4)] }

  static func log(of group: Int) -> NodeID { NodeID(group + 1) }
}

/// The nodes that `lab` runs.
public func programs() -> [NodeProgram] { [NodeProgram(exercise: "replica", Replica.self)] }
