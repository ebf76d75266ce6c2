import LabKit
import Store
import Testing

/// The tests that `lab next` runs for the steps of 2C.
@Suite(.serialized) struct Steps2C {
  private func shown(_ values: [String?]?) -> String {
    guard let values else { return "no result" }
    return values.map { $0 ?? "a deletion" }.description
  }

  private func shown(_ reply: StoreReply?) -> String { reply.map { "\($0)" } ?? "none" }

  @Test func loneNodeReads() throws {
    let values = try Cluster(1).get("tea", r: 1, through: 1)
    #expect(values == [], "a get of a new key must find [], but got \(shown(values))")
  }

  @Test func loneNodeWrites() throws {
    let cluster = try Cluster(1)
    for value in ["cup", "pot"] {
      let reply = try cluster.put("tea", value, w: 1, through: 1)
      #expect(reply == .stored, "a put must be stored, but the reply was \(shown(reply))")
      let values = try cluster.get("tea", r: 1, through: 1)
      #expect(values == [value], "a get must find \([value]), but got \(shown(values))")
    }
  }

  @Test func loneNodeRestarts() throws {
    let cluster = try Cluster(1)
    try cluster.put("tea", "cup", w: 1, through: 1)
    try cluster.crash(1)
    try cluster.boot(1)
    let values = try cluster.get("tea", r: 1, through: 1)
    #expect(values == ["cup"], "after a restart, a get must find [\"cup\"], but got \(shown(values))")
  }

  @Test func writeReachesReplicas() throws {
    let cluster = try Cluster(3)
    for (value, writer) in [("cup", 3), ("pot", 1)] {
      try cluster.put("tea", value, w: 3, through: writer)
      try cluster.advance(milliseconds: 50)
      for node in cluster.nodes {
        let values = try cluster.get("tea", r: 1, through: node)
        #expect(values == [value], "a get through n\(node) must find \([value]), but got \(shown(values))")
      }
    }
  }

  @Test func writeWaitsForQuorum() throws {
    let cluster = try Cluster(3)
    let duplicating = LinkProfile(duplicationPartsPerMillion: 1_000_000)
    for sender in cluster.nodes {
      for receiver in cluster.nodes where receiver != sender {
        try cluster.world.perform(.setLink(from: sender, to: receiver, duplicating))
      }
    }
    try cluster.cut(3)
    var reply = try cluster.put("tea", "cup", w: 2, through: 1)
    #expect(reply == .stored, "with 2 replicas reachable, W = 2 must succeed, but got \(shown(reply))")
    reply = try cluster.put("tea", "pot", w: 3, through: 1)
    #expect(reply != .stored, "with 2 replicas reachable, W = 3 must not succeed, but it did")
  }

  @Test func readFindsNewest() throws {
    let cluster = try Cluster(3)
    for (key, writer) in [("tea", 1), ("milk", 2), ("rice", 3)] {
      // Only the writer gets the value.
      try cluster.cut(writer)
      try cluster.put(key, "cup", w: 1, through: writer)
      try cluster.advance(milliseconds: 50)
      try cluster.cut(writer, false)
      for node in cluster.nodes {
        let values = try cluster.get(key, r: 3, through: node)
        #expect(values == ["cup"], "a get through n\(node) must find \(["cup"]), but got \(shown(values))")
      }
    }
  }

  @Test func blindWriteIsVisible() throws {
    let cluster = try Cluster(5)
    let replicas = try cluster.replicas(of: "tea")
    let other = cluster.nodes.filter { !replicas.contains($0) }[0]
    for value in ["cup", "pot"] {
      try cluster.put("tea", value, w: 3, through: replicas[0])
      try cluster.get("tea", r: 3, through: replicas[0])
    }
    let reply = try cluster.put("tea", "mug", w: 3, forgetting: true, through: other)
    #expect(reply == .stored, "a put through n\(other) must be stored, but the reply was \(shown(reply))")
    let values = try cluster.get("tea", r: 3, through: replicas[0]) ?? []
    #expect(
      values.contains("mug"),
      "a get must find \"mug\", written through n\(other), but got \(shown(values))")
  }
}
