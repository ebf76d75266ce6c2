import LabKit
import Store
import Testing

/// The tests that `lab next` runs for the steps of 2D.
@Suite(.serialized) struct Steps2D {
  private func shown(_ values: [String]?) -> String { values?.description ?? "no result" }

  /// The sorted values of the cart without its deletions, or nil if the get fails.
  @discardableResult
  private func read(_ cluster: Cluster, through node: Int, r: Int = 3) throws -> [String]? {
    try cluster.get("cart", r: r, through: node)?.compactMap { $0 }.sorted()
  }

  @Test func concurrentWritesAreKept() throws {
    let cluster = try Cluster(3)
    for (client, value, node) in [(1, "tea", 1), (2, "soap", 1), (3, "rice", 2)] {
      try cluster.put("cart", value, forgetting: true, client: client, through: node)
    }
    let (values, expected) = (try read(cluster, through: 3), ["rice", "soap", "tea"])
    #expect(
      values == expected,
      "after three concurrent writes, a get must find \(expected), but got \(shown(values))")
  }

  @Test func writeReplacesWhatWasRead() throws {
    let cluster = try Cluster(3)
    try cluster.put("cart", "tea", w: 3, through: 1)
    try read(cluster, through: 1)
    try cluster.put("cart", "soap", w: 3, forgetting: true, client: 2, through: 1)
    try cluster.put("cart", "rice", w: 3, through: 1)
    let (values, expected) = (try read(cluster, through: 2), ["rice", "soap"])
    try #require(
      values == expected,
      "the client of rice had read only tea, so a get must find \(expected), but got \(shown(values))")
    try cluster.cut(3)
    try cluster.put("cart", nil, through: 2)
    try cluster.advance(milliseconds: StoreBounds.answerMilliseconds)
    try cluster.cut(3, false)
    for node in [3, 1] {
      let values = try read(cluster, through: node)
      #expect(values == [], "after a deletion that n3 missed, a get must find [], but got \(shown(values))")
    }
  }

  @Test func lateVersionStaysReplaced() throws {
    let cluster = try Cluster(3)
    try cluster.cut(3)
    try cluster.put("cart", "tea", through: 1)
    try read(cluster, through: 1, r: 2)
    try cluster.put("cart", "rice", w: 1, client: 2, through: 3)
    try cluster.cut(3, false)
    let (values, expected) = (try read(cluster, through: 1), ["rice"])
    #expect(
      values == expected,
      "rice replaced tea before n3 received tea, so a get must find \(expected), but got \(shown(values))")
  }

  @Test func readRepairsItsQuorum() throws {
    let cluster = try Cluster(3)
    try cluster.cut(3)
    try cluster.put("cart", "tea", through: 1)
    try cluster.put("cart", "soap", w: 1, client: 2, through: 3)
    try cluster.advance(milliseconds: StoreBounds.answerMilliseconds)
    try cluster.cut(3, false)
    try read(cluster, through: 1)
    try cluster.advance(milliseconds: StoreBounds.repairMilliseconds)
    for node in cluster.nodes { try cluster.cut(node) }
    for node in cluster.nodes {
      let (values, expected) = (try read(cluster, through: node, r: 1), ["soap", "tea"])
      #expect(
        values == expected,
        "1 s after a get with R = 3 through n1, n\(node) must hold \(expected), but has \(shown(values))")
    }
  }
}
