import Checkers
import Testing
import Week1

@Suite("Raft's members, as a checker sees them")
struct RaftMembershipTests {
  /// Five nodes, of which the first three are members; n1 leads term 1, and its first entry is committed everywhere.
  private func cluster() throws(Violation) -> Cluster {
    var cluster = Cluster(5, firstMembers: 3)
    try cluster.elect(0, term: 1, voters: [0, 1, 2])
    for node in 0..<3 { try cluster.write(node, from: 1, terms: [1]) }
    try cluster.commit(0, 1)
    return cluster
  }

  private func bits(_ nodes: Int...) -> UInt64 { nodes.reduce(0) { $0 | 1 << UInt64($1) } }

  private func expect(
    _ property: String, _ evidence: String, in cluster: Cluster,
    _ steps: (inout Cluster) throws(Violation) -> Void
  ) {
    var cluster = cluster
    do throws(Violation) {
      try steps(&cluster)
      Issue.record("nothing was seen")
    } catch {
      #expect(error.property == property)
      #expect(error.evidence == evidence)
    }
  }

  @Test("a node joins, counts from the moment its entry is there, and leaves")
  func joinAndLeave() throws {
    var cluster = try cluster()
    try cluster.write(0, from: 2, terms: [1]) { $0.members = bits(0, 1, 2, 3) }
    // Two of four are no majority; with the new node there are three.
    try cluster.write(1, from: 2, terms: [1]) { $0.members = bits(0, 1, 2, 3) }
    var early = cluster
    #expect(throws: Violation.self) { try early.commit(0, 2) }
    try cluster.write(3, from: 1, terms: [1, 1]) { $0.members = bits(0, 1, 2, 3) }
    try cluster.commit(0, 2)
    // The leader removes itself, and does not count any more.
    try cluster.write(0, from: 3, terms: [1]) { $0.members = bits(1, 2, 3) }
    try cluster.write(1, from: 3, terms: [1]) { $0.members = bits(1, 2, 3) }
    let evidence =
      "n1, in term 1, marked the entry of term 1 at index 3 as committed. The entry is stored only on "
      + "n1 and n2, which is not a majority of the members n2, n3 and n4."
    expect("Commit needs a majority", evidence, in: cluster) { cluster throws(Violation) in
      try cluster.commit(0, 3)
    }
    try cluster.write(3, from: 3, terms: [1]) { $0.members = bits(1, 2, 3) }
    try cluster.commit(0, 3)
  }

  @Test("a change that waited begins in the very step that commits what it waited for")
  func waitingChanges() throws {
    var cluster = try cluster()
    try cluster.elect(0, term: 2, voters: [0, 1, 2])
    for node in 0..<2 { try cluster.write(node, from: 2, terms: [2]) }
    try cluster.write(0, from: 3, terms: [2]) {
      $0.commitIndex = 2
      $0.members = bits(0, 1, 2, 3)
    }
    try cluster.write(1, from: 3, terms: [2]) { $0.members = bits(0, 1, 2, 3) }
    let evidence =
      "n1, leader of term 2, appended a membership change at index 4 before the change at index 3 was "
      + "committed."
    expect("One membership change at a time", evidence, in: cluster) { cluster throws(Violation) in
      try cluster.write(0, from: 4, terms: [2]) { $0.members = bits(0, 1, 3) }
    }
    try cluster.write(3, from: 1, terms: [1, 2, 2]) { $0.members = bits(0, 1, 2, 3) }
    try cluster.write(0, from: 4, terms: [2]) {
      $0.commitIndex = 3
      $0.members = bits(0, 1, 3)
    }
  }

  @Test("a change does not commit the one before it by leaving out who lacks it")
  func changeThatCommitsAnother() throws {
    var cluster = Cluster(5, firstMembers: 5)
    try cluster.elect(0, term: 1, voters: [0, 1, 2])
    for node in 0..<5 { try cluster.write(node, from: 1, terms: [1]) }
    try cluster.commit(0, 1)
    for node in 0..<2 { try cluster.write(node, from: 2, terms: [1]) { $0.members = bits(0, 1, 2, 3) } }
    let evidence =
      "n1, leader of term 1, appended a membership change at index 3 before the change at index 2 was "
      + "committed."
    expect("One membership change at a time", evidence, in: cluster) { cluster throws(Violation) in
      try cluster.write(0, from: 3, terms: [1]) {
        $0.commitIndex = 2
        $0.members = bits(0, 1, 2)
      }
    }
  }

  @Test("votes of nodes that are no members elect nobody")
  func votesOfOutsiders() throws {
    let evidence =
      "n1 became leader of term 2, but only n1, n4 and n5 reported a vote for it, which is not a "
      + "majority of the members n1, n2 and n3. Votes are read from each node's `status`."
    expect("Leader without a majority", evidence, in: try cluster()) { cluster throws(Violation) in
      try cluster.elect(0, term: 2, voters: [0, 3, 4])
    }
  }

  @Test("two nodes at once are too many")
  func twoAtOnce() throws {
    let evidence =
      "n1, leader of term 1, changed the members at index 2 from n1, n2 and n3 to n1, n2, n3, n4 and "
      + "n5. Unless a change adds or removes exactly one member, the old and new majorities may not "
      + "overlap."
    expect("A change adds or removes one member", evidence, in: try cluster()) { cluster throws(Violation) in
      try cluster.write(0, from: 2, terms: [1]) { $0.members = bits(0, 1, 2, 3, 4) }
    }
    // Nor is one in the place of another a single change.
    var other = try cluster()
    #expect(throws: Violation.self) {
      try other.write(0, from: 2, terms: [1]) { $0.members = bits(0, 1, 3) }
    }
  }

  @Test("a change waits until the one before it is committed")
  func oneChangeAtATime() throws {
    var cluster = try cluster()
    try cluster.write(0, from: 2, terms: [1]) { $0.members = bits(0, 1, 2, 3) }
    let evidence =
      "n1, leader of term 1, appended a membership change at index 3 before the change at index 2 was "
      + "committed."
    expect("One membership change at a time", evidence, in: cluster) { cluster throws(Violation) in
      try cluster.write(0, from: 3, terms: [1]) { $0.members = bits(0, 1, 2) }
    }
  }

  @Test("a new leader changes nothing before it has committed an entry of its term")
  func ownTermFirst() throws {
    var cluster = try cluster()
    try cluster.elect(1, term: 2, voters: [1, 2])
    try cluster.commit(1, 1)
    let evidence =
      "n2, leader of term 2, appended a membership change at index 2 before committing an entry of its "
      + "own term. Its last committed entry, at index 1, has term 1."
    expect(
      "A new leader commits before changing members", evidence, in: cluster
    ) { cluster throws(Violation) in
      try cluster.write(1, from: 2, terms: [2]) { $0.members = bits(0, 1, 2, 3) }
    }
    for node in [1, 2] { try cluster.write(node, from: 2, terms: [2]) }
    try cluster.commit(1, 2)
    try cluster.write(1, from: 3, terms: [2]) { $0.members = bits(0, 1, 2, 3) }
  }

  @Test("a node goes by the changes in its log, and back when they are removed")
  func membersFollowTheLog() throws {
    var cluster = try cluster()
    try cluster.write(0, from: 2, terms: [1]) { $0.members = bits(0, 1, 2, 3) }
    let late =
      "n2 reports the members n1, n2 and n3, but the membership change at index 2 sets them to n1, n2, "
      + "n3 and n4."
    expect("Membership matches the log", late, in: cluster) { cluster throws(Violation) in
      try cluster.write(1, from: 2, terms: [1])
    }
    let early =
      "n3 reports the members n1, n2, n3 and n4, but its log and snapshot contain no membership "
      + "change, so the members are still n1, n2 and n3."
    expect("Membership matches the log", early, in: cluster) { cluster throws(Violation) in
      try cluster.step(2) { $0.members = bits(0, 1, 2, 3) }
    }
    // n2 leads, and its entry takes the place of the change.
    try cluster.elect(1, term: 2, voters: [1, 2])
    try cluster.write(1, from: 2, terms: [2])
    try cluster.step(0) { ($0.role, $0.term, $0.leader, $0.vote) = (.follower, 2, 1, -1) }
    let kept =
      "n1 reports the members n1, n2, n3 and n4, but its log and snapshot contain no membership "
      + "change, so the members are still n1, n2 and n3."
    expect("Membership matches the log", kept, in: cluster) { cluster throws(Violation) in
      try cluster.write(0, from: 2, terms: [2])
    }
    try cluster.write(0, from: 2, terms: [2]) { $0.members = bits(0, 1, 2) }
  }

  @Test("a snapshot holds the members as of its last index")
  func snapshots() throws {
    var cluster = try cluster()
    for node in [0, 1, 2, 3] {
      try cluster.write(node, from: node == 3 ? 1 : 2, terms: node == 3 ? [1, 1] : [1]) {
        $0.members = bits(0, 1, 2, 3)
      }
    }
    try cluster.commit(0, 2)
    try cluster.step(0) { $0.snapshotIndex = 2 }
    // n5 is sent that snapshot.
    let evidence =
      "n5 reports the members n1, n2 and n3, but the membership change at index 2 sets them to n1, n2, "
      + "n3 and n4."
    expect("Membership matches the log", evidence, in: cluster) { cluster throws(Violation) in
      try cluster.write(4, from: 3, marks: []) { ($0.snapshotIndex, $0.commitIndex) = (2, 2) }
    }
    try cluster.write(4, from: 3, marks: []) {
      ($0.snapshotIndex, $0.commitIndex, $0.members) = (2, 2, bits(0, 1, 2, 3))
    }
  }

  @Test("members are nodes, and there are some")
  func membersAreNodes() throws {
    let evidence = "n1 reports an empty member list, or a member that is not a node of this cluster."
    for members in [UInt64(0), 1 << 5] {
      expect("Members are nodes of the cluster", evidence, in: try cluster()) { cluster throws(Violation) in
        try cluster.write(0, from: 2, terms: [1]) { $0.members = members }
      }
    }
  }
}
