import Checkers

extension Requirement {
  /// The requirements of stage 2B.
  static let stage2B: [Requirement] = [
    .keyHasOwner, .keysSpreadEvenly, .keysFollowWeights, .ownerFirst, .distinctReplicas,
    .preferenceListPrefix, .joinMinimalMovement, .joinFairShare, .leaveMinimalMovement, .rejoinSameKeys,
    .providedHashFunction, .deterministicPlacement,
  ]

  static let keyHasOwner: Requirement = Requirement(
    "key-has-owner", stage: "2B", title: "Every key has an owner", source: "Dynamo, 4.2",
    sentence: """
      Every key must belong to a current node. On a ring, that is the node with the next virtual node, \
      wrapping around from the last to the first.
      """)

  static let keysSpreadEvenly: Requirement = Requirement(
    "keys-spread-evenly", stage: "2B", kind: .budget, title: "Keys are spread evenly", source: "Dynamo, 4.2",
    sentence: "No node may own far more than its fair share of keys.",
    advice: "Give each node many virtual nodes, so that uneven gaps on the ring average out.")

  static let keysFollowWeights: Requirement = Requirement(
    "keys-follow-weights", stage: "2B", title: "Key counts are proportional to weights",
    source: "Dynamo, 4.2",
    sentence: """
      A node's share of keys must be proportional to its weight. On a ring, so must its number of virtual \
      nodes.
      """)

  static let ownerFirst: Requirement = Requirement(
    "owner-first", stage: "2B", title: "The owner is first in the preference list", source: "Dynamo, 4.2",
    sentence: """
      A key's preference list must start with the key's owner. On a ring, both come from the same \
      position.
      """)

  static let distinctReplicas: Requirement = Requirement(
    "distinct-replicas", stage: "2B", title: "Replicas are on distinct nodes", source: "Dynamo, 4.3",
    sentence: """
      A preference list must have the requested number of distinct nodes, or all nodes if there are \
      fewer, so that one crash loses only one copy.
      """)

  static let preferenceListPrefix: Requirement = Requirement(
    "preference-list-prefix", stage: "2B", title: "A longer list extends a shorter one",
    source: "Dynamo, 4.2",
    sentence: """
      Requesting more nodes must only append to the preference list, because every list follows the \
      ring from the same position.
      """)

  static let joinMinimalMovement: Requirement = Requirement(
    "join-minimal-movement", stage: "2B", title: "A join moves keys only to the new node",
    source: "Dynamo, 4.2",
    sentence: """
      When a node joins, keys may move only to that node. Moving keys between existing nodes would \
      copy data for no reason.
      """)

  static let joinFairShare: Requirement = Requirement(
    "join-fair-share", stage: "2B", title: "A new node takes its fair share", source: "Dynamo, 4.2",
    sentence: """
      A new node must own about as many keys as each of the other nodes, so that adding it spreads the \
      load.
      """)

  static let leaveMinimalMovement: Requirement = Requirement(
    "leave-minimal-movement", stage: "2B", title: "Removing a node moves only its keys",
    source: "Dynamo, 4.2",
    sentence: """
      When a node leaves, only its keys may get a new owner. The virtual nodes of all other nodes must \
      stay where they are.
      """)

  static let rejoinSameKeys: Requirement = Requirement(
    "rejoin-same-keys", stage: "2B", title: "A re-added node gets the same keys", source: "Dynamo, 4.2",
    sentence: """
      A node that is removed and added again must get the same keys, because the positions of its \
      virtual nodes depend only on its name.
      """)

  static let providedHashFunction: Requirement = Requirement(
    "provided-hash-function", stage: "2B", title: "The ring uses the provided hash function",
    sentence: """
      Keys and virtual nodes must be hashed with the function passed to `init(hash:)`, which gives the \
      same result in every process.
      """)

  static let deterministicPlacement: Requirement = Requirement(
    "deterministic-placement", stage: "2B", title: "Every process computes the same placement",
    source: "Dynamo, 4.2",
    sentence: """
      The same nodes and weights must produce the same ring in every process, whatever was added or \
      removed before and in whatever order, so that all nodes agree on a key's replicas.
      """)
}
