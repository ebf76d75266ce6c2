/// The properties that week 2 judges, each as a rule in a sentence: what a student reads beside the run that broke it.
enum StoreRuleBook {
  static let sentences: [String: String] = [
    // 2A
    "Clock condition": "If one event happened before another, its Lamport timestamp must be smaller, so that "
      + "timestamp order never contradicts causality.",
    "Vector clocks match causal order":
      "One vector must compare as before another exactly when its event happened before the other. "
      + "Events with no causal link are concurrent.",
    "A merged clock covers exactly both inputs":
      "A merged vector must hold the larger of the two counts for each process, so that it covers "
      + "the events of both inputs and no others.",
    "Hybrid timestamps always increase":
      "Each timestamp must be greater than every timestamp the process issued or received before, "
      + "even if its wall clock jumps backward.",
    "The physical part follows the wall clocks":
      "The physical part must be at least the node's wall clock, and at most the highest wall "
      + "clock reading of the event and its causes.",
    "Bounded drift":
      "The physical part must not lead the node's wall clock by more than the clock skew, because "
      + "it always comes from some node's wall clock.",
    "The counter stays small":
      "The counter must reset to 0 whenever the physical part advances, because it only orders "
      + "events that share a physical part.",
    "Hybrid timestamps compare correctly":
      "Timestamps must be compared by their physical parts first, and by their counters if the "
      + "physical parts are equal.",
    // 2B
    "Every key has an owner":
      "Every key must belong to a current node: the one with the next virtual node on the ring, "
      + "wrapping around from the last to the first.",
    "Keys are spread evenly":
      "No node may own far more than its fair share of keys. Give each node many virtual nodes, so "
      + "that uneven gaps on the ring average out.",
    "Key counts are proportional to weights":
      "A node's share of keys must be proportional to its weight, so its number of virtual nodes "
      + "must be proportional too.",
    "The owner is first in the preference list":
      "A key's preference list must start with the key's owner, because both come from the same "
      + "position on the ring.",
    "Replicas are on distinct nodes":
      "A preference list must have the requested number of distinct nodes, or all nodes if there "
      + "are fewer, so that one crash loses only one copy.",
    "A longer list extends a shorter one":
      "Requesting more nodes must only append to the preference list, because every list follows "
      + "the ring from the same position.",
    "A join moves keys only to the new node":
      "When a node joins, keys may move only to that node. Moving keys between existing nodes "
      + "would copy data for no reason.",
    "A new node takes its fair share":
      "A new node must own about as many keys as each of the other nodes, so that adding it "
      + "spreads the load.",
    "Removing a node moves only its keys":
      "When a node leaves, only its keys may get a new owner. The virtual nodes of all other nodes "
      + "must stay where they are.",
    "A re-added node gets the same keys":
      "A node that is removed and added again must get the same keys, because the positions of its "
      + "virtual nodes depend only on its name.",
    "The ring uses the provided hash function":
      "Keys and virtual nodes must be hashed with the function passed to `init(hash:)`, which "
      + "gives the same result in every process.",
    "Every process computes the same placement":
      "The same nodes must produce the same ring in every process, in whatever order they were "
      + "added, so that all nodes agree on a key's replicas.",
    // 2C and 2D
    "Reads see acknowledged writes":
      "If R + W > N, a read must return each acknowledged write or a version that replaces it, "
      + "because the two quorums share a replica.",
    "Superseded versions do not reappear":
      "A write supersedes the versions its client had read. Once it is acknowledged, no read with "
      + "R + W > N may return those versions.",
    "One write creates one version":
      "A write must appear as one version, even if the client retries it through other nodes. "
      + "Retries carry the same `WriteID`.",
    "A superseded version is not a sibling":
      "A write supersedes every version that its context covers, so a read must never return those "
      + "versions as its siblings.",
    "Nothing is invented":
      "A read may return only versions that a client wrote to this key, with their values "
      + "unchanged.",
    "A failed write never takes effect":
      "The reply \"failed\" guarantees that the write never takes effect, now or later. If the "
      + "coordinator cannot be sure, it must reply \"unknown\".",
    "A request succeeds only with its quorum":
      "A request may succeed only after R (for a read) or W (for a write) of the key's replicas "
      + "have replied. A sloppy quorum counts any nodes.",
    "No progress: request fails despite a quorum":
      "A request must succeed in time whenever R (for a read) or W (for a write) of the key's "
      + "replicas are reachable. A sloppy quorum counts any nodes.",
    "No progress: requests do not succeed":
      "In a fault-free period, requests must succeed, because every replica is reachable.",
    "No progress: a request is never answered":
      "A node that does not crash must reply to every request. If it cannot reach a quorum, it "
      + "must time out and reply \"failed\" or \"unknown\".",
    "No added item is lost":
      "A merged cart must contain every added item, unless a client that had seen the addition "
      + "removed it.",
    "A removed item leaves the cart":
      "Right after an item is removed from a cart, that cart must not contain it.",
    "Merging adds no items of its own":
      "A merged cart may contain only items from the merged versions, so a removed item can "
      + "reappear only through a concurrent version.",
    "Merge order and repetition do not matter":
      "Merging must be commutative, associative and idempotent, so that siblings give the same "
      + "cart in any order, grouping or repetition.",
    // 2E
    "Eventual convergence":
      "After faults end, all replicas of a key must converge to the same versions, even if no "
      + "client reads the key.",
    "Anti-entropy sends little data":
      "Replicas that differ in a few keys must not exchange all keys. Compare digests first, and "
      + "send only the parts that differ.",
    // 2F
    "No progress: a view is never settled":
      "When the nodes can reach each other, each must finish its handoff in time and reply "
      + "`settled`, so that the membership change can complete.",
    "Keys are placed on the current members":
      "After a membership change, all members must report the same replicas for each key. Only "
      + "members may be replicas, and each must hold some keys.",
    "Each disk holds its fair share":
      "After a membership change, a key must be stored only on its replicas, so that each member's "
      + "disk holds about its fair share.",
    // 2G
    "Linearizability":
      "Each operation must appear to take effect at one instant between its request and its reply, "
      + "as if there were only one copy of the data.",
    "The answer fits the request":
      "The reply must match the request: \"found\" or \"failed\" for a get, and \"stored\", "
      + "\"failed\" or \"unknown\" for a put.",
  ]
}
