import Events
import LabKit
import Testing

/// The tests with which `lab next` checks steps of stage 3F.
@Suite(.serialized) struct Steps3F {
  private func dispatch() throws -> ServiceCluster<DispatchService> { try ServiceCluster(as: "dispatch") }

  @Test func parcelsArePolled() throws {
    let cluster = try dispatch()
    try cluster.append((1...12).map { "p\($0)" }, of: "ana")
    try cluster.advance(milliseconds: DispatchBounds.calmMilliseconds)
    let polled = cluster.inHand + cluster.taken(of: "ana").count
    #expect(polled == 12, "expected 12 polled parcels, got \(polled)")
  }

  @Test func waitingParcelsSurviveARestart() throws {
    let cluster = try dispatch()
    try cluster.crash(NodeID.carrier.number)
    try cluster.send("p1", "p2", of: "ana")
    try cluster.crash(cluster.service)
    try cluster.boot(cluster.service)
    try cluster.boot(NodeID.carrier.number)
    try cluster.advance(milliseconds: DispatchBounds.settleMilliseconds)
    let seen = cluster.taken(of: "ana")
    #expect(seen == ["p1", "p2"], "expected p1 and p2 at the carrier after a restart, got \(seen)")
  }

  @Test func aPoisonParcelIsHeldBack() throws {
    let cluster = try dispatch()
    try cluster.carrierRejects("p1", times: .max)
    try cluster.send("p1", "p2", of: "ana")
    try cluster.crash(cluster.service)
    try cluster.boot(cluster.service)
    try cluster.send("p3", of: "ben")
    let allowed = DispatchBounds.leastAttempts...DispatchBounds.mostAttempts
    let count = cluster.rejections(of: "p1")
    #expect(allowed.contains(count), "expected 3 to 8 rejections, got \(count)")
    let seen = cluster.taken(of: "ana") + cluster.taken(of: "ben")
    #expect(seen == ["p3"], "expected only ben's p3 at the carrier, got \(seen)")
    let held: [Int] = try ["ana", "ben", "eve"].compactMap { try cluster.heldBack(of: $0) }
    #expect(held == [2, 0, 0], "expected [2, 0, 0] held back for ana, ben and eve, got \(held)")
  }
}
