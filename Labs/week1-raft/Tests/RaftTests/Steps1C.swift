import LabKit
import Raft
import Testing

/// The test that `lab next` runs for the first step of 1C.
struct Steps1C {
  @Test func restartedNodeRejoins() throws {
    let cluster = try StepCluster<Raft>()
    let old = try cluster.waitForLeader()
    for id: UInt64 in [1, 2] {
      try cluster.request(.propose(Command(id: id)), to: old)
      try cluster.advance(milliseconds: 500)
    }
    try cluster.crash(old)
    // A new leader knows nothing about the restarted node's log, so it sends whatever is missing.
    let new = try cluster.waitForLeader()
    try cluster.request(.propose(Command(id: 3)), to: new)
    try cluster.advance(milliseconds: 500)
    try cluster.restart(old)
    let role = cluster.status(old).role
    try #require(role == .follower, "expected n\(old) to restart as a follower, but it did not")
    try cluster.wait { cluster.applied[old] == [1, 2, 3] }
    let seen = cluster.applied[old] ?? []
    #expect(seen == [1, 2, 3], "expected n\(old) to apply [1, 2, 3] after its restart, but saw \(seen)")
  }
}
