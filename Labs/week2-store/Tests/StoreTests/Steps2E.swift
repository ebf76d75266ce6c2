import LabKit
import Store
import Testing

/// The tests that `lab next` runs for the steps of 2E.
@Suite(.serialized) final class Steps2E {
  private enum Kind { case get, put }

  private var writes = 0

  private func nonReplicas(of key: String, in cluster: Cluster) throws -> [Int] {
    let replicas = try cluster.replicas(of: key)
    return cluster.nodes.filter { !replicas.contains($0) }
  }

  /// Separates these nodes from the others. It replaces an earlier partition.
  private func partition(_ cluster: Cluster, _ side: [Int]) throws {
    for sender in cluster.nodes {
      for receiver in cluster.nodes where receiver != sender {
        let isCut = side.contains(sender) != side.contains(receiver)
        try cluster.world.perform(.cut(from: sender, to: receiver, isCut))
      }
    }
  }

  /// Ends the partition after the coordinator has stopped retrying, and lets the replicas converge.
  private func endPartition(_ cluster: Cluster, restarts: Bool) throws {
    try cluster.advance(milliseconds: 2 * StoreBounds.answerMilliseconds)
    for node in cluster.nodes where restarts {
      try cluster.crash(node)
      try cluster.boot(node)
    }
    try partition(cluster, [])
    try cluster.advance(milliseconds: StoreBounds.agreementMilliseconds)
  }

  /// Cuts `side` off from the other nodes, and sends a get or a put to its first node.
  private func check(
    _ cluster: Cluster, _ kind: Kind, _ quorum: Quorum, _ side: [Int], succeeds: Bool = true,
    key: String = "cart"
  ) throws {
    try partition(cluster, side)
    writes += 1
    let version = StoreVersion(WriteID(client: writes, number: 1), "tea")
    let start = cluster.world.now
    let reply = try cluster.ask(kind == .get ? .get(key, quorum) : .put(key, version, .none, quorum), side[0])
    let ms = (cluster.world.now - start) / 1_000
    let hasSucceeded = if case .found? = reply { true } else { reply == .stored }
    let shown = reply.map { "\($0)" } ?? "none"
    let names = side.map { NodeID($0) }
    let what = "a \(kind) with \(quorum) through \(names[0]), which reaches only \(names)"
    if succeeds {
      try #require(
        hasSucceeded && ms <= StoreBounds.successMilliseconds,
        "expected success within 1500 ms, but got \(shown) after \(ms) ms: \(what)")
    } else {
      try #require(!hasSucceeded, "expected no success, but got \(shown): \(what)")
    }
  }

  /// Leaves a write on one fallback replica, and then on two. It must reach all replicas.
  private func checkHandoff(of key: String, restarts: Bool) throws {
    for count in 1...2 {
      let cluster = try Cluster(5)
      let side = Array(try nonReplicas(of: key, in: cluster).prefix(count))
      try check(cluster, .put, .sloppy(count), side, key: key)
      try endPartition(cluster, restarts: restarts)
      for node in try cluster.replicas(of: key) {
        try partition(cluster, [node])
        let values = try cluster.get(key, r: 1, through: node)?.compactMap { $0 }
        let (names, shown) = (side.map { NodeID($0) }, values?.description ?? "no result")
        try #require(
          values == ["tea"],
          "\(names) must hand off the key \(key.debugDescription) within 15 s, but n\(node) has \(shown)")
      }
    }
  }

  /// One replica misses a deletion, or the only write. It must catch up without a read.
  private func checkCatchingUp(deletes: Bool, restarts: Bool) throws {
    let cluster = try Cluster(5)
    let replicas = try cluster.replicas(of: "cart")
    let (writer, stale) = (replicas[0], replicas[2])
    if deletes {
      try cluster.put("cart", "tea", w: 3, through: writer)
      try cluster.get("cart", r: 3, through: writer)
    }
    try partition(cluster, [stale])
    try cluster.put("cart", deletes ? nil : "tea", through: writer)
    try endPartition(cluster, restarts: restarts)
    try partition(cluster, [stale])
    let values = try cluster.get("cart", r: 1, through: stale)?.compactMap { $0 }
    let (expected, shown) = (deletes ? [] : ["tea"], values?.description ?? "no result")
    let fault = restarts ? "a partition and a restart of all nodes" : "a partition"
    try #require(values == expected, "15 s after \(fault), n\(stale) must hold \(expected), but has \(shown)")
  }

  @Test func replicasCatchUpWithoutReads() throws {
    for restarts in [false, true] {
      for deletes in [false, true] { try checkCatchingUp(deletes: deletes, restarts: restarts) }
    }
  }

  @Test func equalReplicasSendNoRecords() throws {
    let cluster = try Cluster(5)
    let size = 16_384
    for node in cluster.nodes {
      let version = StoreVersion(WriteID(client: node, number: 1), String(repeating: "v", count: size))
      let body = StoreRequest.put("photo", version, .none, .strict(2)).wireBytes
      try cluster.world.perform(
        .request(node: node, client: node, operation: node, atMicroseconds: cluster.world.now, body: body))
    }
    try cluster.advance(milliseconds: StoreBounds.agreementMilliseconds)
    try cluster.world.perform(.weighMessages(true))
    try cluster.advance(milliseconds: 6_000)
    var (reader, count) = (TraceReader(), 0)
    try reader.read(cluster.world.takeTrace()) { _, record in
      if case .weighed(_, let bytes) = record, bytes >= size { count += 1 }
    }
    #expect(
      count == 0,
      "15 s after the last write, no node may still send its value, but \(count) messages had it")
  }

  @Test func sloppyPutCountsFallbackReplicas() throws {
    let cluster = try Cluster(6)
    let (replica, others) = try (cluster.replicas(of: "cart")[0], nonReplicas(of: "cart", in: cluster))
    for other in others {
      try check(cluster, .put, .sloppy(2), [replica, other])
      try check(cluster, .put, .sloppy(3), [replica, other], succeeds: false)
    }
    try check(cluster, .put, .sloppy(3), [replica] + others.prefix(2))
    try check(cluster, .put, .strict(2), [replica] + others, succeeds: false)
  }

  @Test func sloppyGetCountsFallbackReplicas() throws {
    let cluster = try Cluster(6)
    let (replica, others) = try (cluster.replicas(of: "cart")[0], nonReplicas(of: "cart", in: cluster))
    for other in others {
      try check(cluster, .get, .sloppy(2), [replica, other])
      try check(cluster, .get, .sloppy(2), [other, replica])
      try check(cluster, .get, .sloppy(3), [other, replica], succeeds: false)
    }
    try check(cluster, .get, .sloppy(3), others)
    try check(cluster, .get, .strict(2), [replica] + others, succeeds: false)
  }

  @Test func sloppyPutNeedsNoReplica() throws {
    let cluster = try Cluster(6)
    let others = try nonReplicas(of: "cart", in: cluster)
    try check(cluster, .put, .sloppy(3), others)
    try check(cluster, .put, .sloppy(2), [others[0]], succeeds: false)
    try check(cluster, .put, .strict(1), others, succeeds: false)
    let large = try Cluster(12)
    for node in large.nodes { try check(large, .put, .sloppy(1), [node]) }
  }

  @Test func hintsReachReplicas() throws { try checkHandoff(of: "cart", restarts: false) }

  @Test func hintsSurviveARestart() throws {
    for key in ["cart", "", "cart/1:2"] { try checkHandoff(of: key, restarts: true) }
  }
}
