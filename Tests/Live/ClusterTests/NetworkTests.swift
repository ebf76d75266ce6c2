import Cluster
import Testing

@Suite("What lies between live nodes")
struct NetworkTests {
  private func link(_ from: Int, _ to: Int) -> LiveNetwork.Link { LiveNetwork.Link(from: from, to: to) }

  @Test("a partition cuts groups off from each other, both ways, until it is healed")
  func partition() {
    var network = LiveNetwork()
    network.partition([[1, 2], [3, 4, 5]])
    #expect(network.fate(of: link(1, 2), chance: 0) == .delivered(afterMicroseconds: 0))
    #expect(network.fate(of: link(2, 3), chance: 0) == .cut)
    #expect(network.fate(of: link(5, 1), chance: 0) == .cut)
    network.heal()
    #expect(network.fate(of: link(2, 3), chance: 0) == .delivered(afterMicroseconds: 0))
  }

  @Test("a link loses the share it was told to, and takes as much longer")
  func harm() {
    var network = LiveNetwork()
    network.hurt(1, 2) { $0.lossPercent = 30 }
    network.hurt(2, 1) { $0.delayMilliseconds = 20 }
    let lost = (0..<100).count { network.fate(of: link(1, 2), chance: $0) == .lost }
    #expect(lost == 30)
    #expect(network.fate(of: link(2, 1), chance: 30) == .delivered(afterMicroseconds: 20_000))
    #expect(network.fate(of: link(1, 3), chance: 0) == .delivered(afterMicroseconds: 0))
  }

  @Test func `Healing also ends loss and delay`() {
    var network = LiveNetwork()
    network.hurt(1, 2) { $0.lossPercent = 100 }
    network.hurt(2, 1) { $0.delayMilliseconds = 20 }
    network.heal()
    for link in [link(1, 2), link(2, 1)] {
      #expect(network.fate(of: link, chance: 0) == .delivered(afterMicroseconds: 0))
    }
  }

  @Test("the same seed gives the same faults; each is over before the next, and leaves a majority in reach")
  func schedule() {
    func schedule(_ seed: UInt64) -> ChaosSchedule {
      ChaosSchedule(
        seed: seed, targets: [1, 2, 3, 4, 5], nodes: 5, intervalMilliseconds: 4_000, killPercent: 30,
        durationMilliseconds: 1_800_000)
    }
    let entries = schedule(1).entries
    #expect(entries.map(\.fault) == schedule(1).entries.map(\.fault))
    #expect(entries.map(\.fault) != schedule(2).entries.map(\.fault))
    #expect(entries.count > 400)
    #expect(zip(entries, entries.dropFirst()).allSatisfy { $0.endMilliseconds < $1.beginMilliseconds })
    #expect((entries.last?.endMilliseconds ?? .max) < 1_800_000)
    for case .cutOff(let nodes) in entries.map(\.fault) { #expect(nodes.count <= 2) }
    let kills = entries.count { if case .kill = $0.fault { true } else { false } }
    #expect((90...180).contains(kills))
  }
}
