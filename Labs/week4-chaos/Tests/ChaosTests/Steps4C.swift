import Chaos
import LabKit
import Testing

/// Checks of stage 4C's steps.
@Suite(.serialized) struct Steps4C {
  private typealias Outage = (mood: InstanceMood, when: String)

  private static let errors: [Outage] = [
    (InstanceMood(.fails), "after a failure"), (InstanceMood(.damages), "after a corrupted piece"),
  ]
  private static let faults: [Outage] = [(InstanceMood(.isSilent), "after no response")] + errors

  @Test func allPartsAreRequestedAtOnce() throws {
    let cluster = try GatewayCluster()
    // The instances answer after at most 90 ms, but no answer reaches the gateway before 110 ms.
    try cluster.setNetwork(LinkProfile(delayMicroseconds: 50_000...50_000))
    _ = try cluster.begin("u1")
    try cluster.advance(milliseconds: 100)
    expectEqual(Set(cluster.served.map(\.part)).count, 3, "parts requested before the first answer arrives")
  }

  @Test func aPageIsOnTimeWithoutOneService() throws {
    for (mood, when) in Self.faults {
      let cluster = try GatewayCluster()
      try cluster.setMood(of: PagePart.payments.instances, mood)
      let page = try cluster.requirePage("u1", when)
      expectEqual(page.payments, .missing, "payments section \(when)")
      expectEqual(page.freshParts.count, 2, "fresh sections \(when)")
    }
  }

  @Test func theOtherInstanceIsCalledAfterAnError() throws {
    for (mood, when) in Self.errors {
      for side in 0...1 {
        let cluster = try GatewayCluster()
        try cluster.setMood(of: PagePart.allCases.map { $0.instances[side] }, mood)
        for _ in 0..<3 {
          expectEqual(try cluster.requirePage("u1", when).freshParts.count, 3, "fresh sections \(when)")
        }
      }
    }
  }

  @Test func aSlowCallIsHedged() throws {
    let outages: [Outage] = [
      (InstanceMood(.isSilent), "after no response"),
      (InstanceMood(takesMilliseconds: 90...200), "after a slow answer"),
    ]
    for (mood, when) in outages {
      for side in 0...1 {
        let cluster = try GatewayCluster()
        try cluster.setNetwork(LinkProfile(duplicationPartsPerMillion: 500_000))
        try cluster.setMood(of: PagePart.allCases.map { $0.instances[side] }, mood)
        for _ in 0..<3 {
          expectEqual(try cluster.requirePage("u1", when).freshParts.count, 3, "fresh sections \(when)")
        }
      }
    }
  }

  @Test func theNewestAnswerIsCached() throws {
    for (mood, when) in Self.faults {
      let cluster = try GatewayCluster()
      _ = try cluster.requirePage("u1", when)
      let older = cluster.served.count
      _ = try cluster.requirePage("u1", when)
      let newest = cluster.served.dropFirst(older).filter { $0.part == .orders }.map { Section.kept($0.text) }
      try #require(!newest.isEmpty, "expected a new request for every page, but saw none for the second page")
      try cluster.setMood(of: PagePart.orders.instances, mood)
      let section = try cluster.requirePage("u1", when).orders
      if !newest.contains(section) { expectEqual(section, newest[0], "orders section \(when)") }
      expectEqual(try cluster.requirePage("u2", when).orders, .missing, "orders section of a new user")
      try cluster.advance(milliseconds: GatewayBounds.keptSeconds * 500)
      expectEqual(try cluster.requirePage("u1", when).orders, section, "orders section after 30 s")
      try cluster.advance(milliseconds: GatewayBounds.keptSeconds * 500)
      expectEqual(try cluster.requirePage("u1", when).orders, .missing, "orders section after 60 s")
    }
  }
}

extension GatewayCluster {
  fileprivate func setNetwork(_ link: LinkProfile) throws {
    for instance in 1..<gateway {
      try world.perform(.setLink(from: gateway, to: instance, link))
      try world.perform(.setLink(from: instance, to: gateway, link))
    }
  }

  /// Requests a page, and lets its time limit pass.
  fileprivate func requirePage(_ user: String, _ when: String) throws -> Page {
    let page = try ask(user)?.page
    return try #require(page, "\(when): expected a page within 500 ms, but saw none")
  }
}
