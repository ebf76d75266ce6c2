import CheckerSupport
import Checkers
import Curriculum
import LabKit
import Testing
import Weeks

@Suite("The versions of a store without a leader")
struct VersionedStoreTests {
  /// A history that is told step by step; each step takes a millisecond.
  private struct Teller {
    var history = VersionHistory(key: "cart")
    private var now = 0

    private mutating func step() -> (call: Int, end: Int) {
      now += 1_000
      return (now, now + 500)
    }

    /// A write by a client who knows what `read` saw; acknowledged unless it is told otherwise.
    @discardableResult
    mutating func write(
      _ value: String?, client: Int = 1, knowing read: Int? = nil, quorum: Int = 2,
      isAcknowledged: Bool = true
    ) -> String {
      let (call, end) = step()
      let name = "c\(client).\(history.writes.count + 1)"
      history.writes.append(
        VersionHistory.Write(
          name: name, value: value, client: client, context: read, quorum: quorum, callMicroseconds: call))
      if isAcknowledged { history.writes[history.writes.count - 1].acknowledgedMicroseconds = end }
      return name
    }

    /// A read that returns writes by their names; the read's number.
    @discardableResult
    mutating func read(_ names: String..., client: Int = 9, quorum: Int? = 2) -> Int {
      read(names, client: client, quorum: quorum)
    }

    @discardableResult
    mutating func read(_ names: [String], client: Int = 9, quorum: Int? = 2) -> Int {
      let (call, end) = step()
      let found = names.map { name in
        VersionHistory.Version(name: name, value: history.writes.first { $0.name == name }?.value ?? nil)
      }
      history.reads.append(
        VersionHistory.Read(
          client: client, node: 1, quorum: quorum, callMicroseconds: call, returnMicroseconds: end,
          found: found))
      return history.reads.count - 1
    }

    func verdict(_ concurrency: VersionedStore.Concurrency = .siblings) -> Verdict {
      VersionedStore(concurrency, replicas: 3).check(history)
    }

    func broken(_ concurrency: VersionedStore.Concurrency = .siblings) -> String? {
      guard case .violated(let violation) = verdict(concurrency) else { return nil }
      return violation.property
    }
  }

  @Test("an omitted deletion explains an empty read only if it may have won", arguments: [1, 2])
  func omittedDeletion(quorum: Int) {
    var teller = Teller()
    teller.write(nil)
    let read = teller.read([], quorum: quorum)
    teller.write("tea", client: 2, knowing: read)
    teller.read([])
    #expect(teller.broken(.lastWriterWins) == (quorum == 1 ? nil : "Reads see acknowledged writes"))
  }

  @Test(
    "an empty read's context covers the deleted version, if the read must have seen it", arguments: [2, 3])
  func contextOfEmptyRead(quorum: Int) {
    var teller = Teller()
    let tea = teller.write("tea", quorum: quorum)
    teller.write(nil, client: 2, knowing: teller.read(tea), quorum: 1)
    let rice = teller.write("rice", client: 3, knowing: teller.read([], quorum: 1))
    teller.read(tea, rice)
    #expect(teller.broken() == (quorum == 3 ? "A superseded version is not a sibling" : nil))
  }

  @Test("a blind write wins over one that every replica had, unless the members change", arguments: [2, 3])
  func blindWrite(quorum: Int) {
    var teller = Teller()
    let tea = teller.write("tea", quorum: quorum)
    teller.write("rice", client: 2)
    teller.read(tea)
    #expect(teller.broken(.lastWriterWins) == (quorum == 3 ? "Reads see acknowledged writes" : nil))
    var checker = VersionedStore(.lastWriterWins, replicas: 3)
    checker.changes = [MembershipChange(view: 1, from: [1, 2, 3], to: [1, 2, 4], openedMicroseconds: 1_600)]
    #expect(checker.check(teller.history) == .holds)
  }

  @Test("reads with overlapping quorums choose the same winner", arguments: [1, 2])
  func sameWinner(quorum: Int) {
    var teller = Teller()
    let tea = teller.write("tea")
    let rice = teller.write("rice", client: 2)
    teller.read(tea, quorum: quorum)
    teller.read(rice)
    #expect((teller.broken(.lastWriterWins) == nil) == (quorum == 1))
  }

  @Test("a failed deletion does not explain a missing write", arguments: [false, true])
  func failedDeletion(hasFailed: Bool) {
    var teller = Teller()
    let tea = teller.write("tea")
    let read = teller.read(tea)
    teller.write(nil, client: 2, knowing: read, isAcknowledged: false)
    teller.history.writes[1].hasFailed = hasFailed
    teller.read([])
    #expect((teller.broken() != nil) == hasFailed)
    #expect((teller.broken(.lastWriterWins) != nil) == hasFailed)
  }

  @Test("a retried write may win again over the write that replaced it", arguments: [false, true])
  func retriedWriteWins(isRepeated: Bool) {
    var teller = Teller()
    let tea = teller.write("tea")
    teller.history.writes[0].isRepeated = isRepeated
    let read = teller.read(tea)
    teller.write("cup", client: 2, knowing: read)
    teller.read(tea)
    #expect((teller.broken(.lastWriterWins) == nil) == isRepeated)
  }

  @Test("a sloppy write is due only after convergence, unless it may be lost")
  func sloppyWrite() {
    var teller = Teller()
    teller.write("tea")
    teller.history.writes[0].isSloppy = true
    teller.read([], quorum: 3)
    #expect(teller.broken() == nil)
    teller.read([], quorum: nil)
    #expect(teller.broken() == "Reads see acknowledged writes")
    teller.history.writes[0].mayBeLost = true
    #expect(teller.broken() == nil)
  }

  @Test("a lost write is told with the write and the read, for a report to point at")
  func witnesses() throws {
    var teller = Teller()
    teller.write("tea")
    teller.write("cup", client: 2)
    teller.read("c2.2", client: 9)
    guard case .violated(let violation) = teller.verdict() else {
      Issue.record("nothing broke")
      return
    }
    #expect(
      violation.witnesses == [
        .operation(client: 1, callMicroseconds: 1_000, returnMicroseconds: 1_500),
        .operation(client: 9, callMicroseconds: 3_000, returnMicroseconds: 3_500),
      ])
  }

  // MARK: Rules, one by one

  @Test("an acknowledged write that nobody superseded must be read, if the quorums overlap")
  func loss() {
    var teller = Teller()
    teller.write("tea")
    teller.read()
    #expect(teller.broken() == "Reads see acknowledged writes")
    #expect(teller.broken(.lastWriterWins) == "Reads see acknowledged writes")
    teller.history.reads[0].quorum = 1
    #expect(teller.verdict() == .holds)
    teller.history.reads[0].quorum = nil
    #expect(teller.broken() == "Reads see acknowledged writes")
  }

  @Test(
    "of two concurrent writes one may win where the last writer wins, and both stay where there are siblings")
  func concurrency() {
    var teller = Teller()
    teller.write("tea", client: 1)
    let second = teller.write("soap", client: 2)
    teller.read(second)
    #expect(teller.verdict(.lastWriterWins) == .holds)
    #expect(teller.broken(.siblings) == "Reads see acknowledged writes")
  }

  @Test("a client's own later write may take the place of its earlier one")
  func sameClient() {
    var teller = Teller()
    teller.write("tea", client: 1)
    let second = teller.write("soap", client: 1)
    teller.read(second)
    #expect(teller.verdict() == .holds)
  }

  @Test("whoever has read a client's later write may take the place of its earlier one")
  func sameClientThroughAnother() {
    var teller = Teller()
    teller.write("tea", client: 1)
    let second = teller.write("soap", client: 1)
    let read = teller.read(second)
    let third = teller.write("salt", client: 2, knowing: read)
    teller.read(third)
    #expect(teller.verdict() == .holds)
    // It may not take the place of what yet another client wrote.
    var other = Teller()
    other.write("tea", client: 3)
    other.write("soap", client: 1)
    let fourth = other.write("salt", client: 2, knowing: other.read("c1.2"))
    other.read(fourth)
    #expect(other.broken() == "Reads see acknowledged writes")
  }

  @Test("where the last writer wins, a write does not lose to what its client had read")
  func newest() {
    var teller = Teller()
    let first = teller.write("tea", client: 1)
    let read = teller.read(first)
    teller.write("soap", client: 2, knowing: read)
    teller.read(first)
    #expect(teller.broken(.lastWriterWins) == "Superseded versions do not reappear")
  }

  @Test("a write that was sent twice is no sibling of itself")
  func repeatedWrite() {
    var teller = Teller()
    let tea = teller.write("tea")
    teller.read(tea, tea)
    #expect(teller.broken() == "One write creates one version")
  }

  @Test("a version never stands beside one that supersedes it, however few replicas answer")
  func pile() {
    var teller = Teller()
    let first = teller.write("tea", client: 1)
    let read = teller.read(first)
    let second = teller.write("soap", client: 2, knowing: read, isAcknowledged: false)
    teller.read(first, second, quorum: 1)
    #expect(teller.broken() == "A superseded version is not a sibling")
    // A write that was sent twice may take effect twice.
    teller.history.writes[0].isRepeated = true
    #expect(teller.verdict() == .holds)
  }

  @Test("what was superseded through several hands stays away")
  func chain() {
    var teller = Teller()
    let first = teller.write("tea", client: 1)
    let second = teller.write("soap", client: 2, knowing: teller.read(first))
    teller.write("salt", client: 3, knowing: teller.read(second))
    teller.read(first)
    #expect(teller.broken() == "Superseded versions do not reappear")
  }

  @Test("a deletion may be left out of what is read, and what it deleted may not return")
  func deletion() {
    var teller = Teller()
    let first = teller.write("tea", client: 1)
    teller.write(nil, client: 2, knowing: teller.read(first))
    teller.read()
    #expect(teller.verdict() == .holds)
    teller.read(first)
    #expect(teller.broken() == "Superseded versions do not reappear")
  }

  @Test("a deletion by somebody who had not read a version does not excuse its loss")
  func blindDeletion() {
    var teller = Teller()
    teller.write("tea", client: 1)
    teller.write(nil, client: 2)
    teller.read()
    #expect(teller.broken(.siblings) == "Reads see acknowledged writes")
    #expect(teller.verdict(.lastWriterWins) == .holds)
  }

  @Test("nothing is read that nobody wrote, that was written otherwise, or that has failed")
  func inventions() {
    var teller = Teller()
    teller.read("c7.7")
    #expect(teller.broken() == "Nothing is invented")
    teller = Teller()
    let name = teller.write("tea")
    teller.read(name)
    teller.history.reads[0].found[0].value = "coffee"
    #expect(teller.broken() == "Nothing is invented")
    teller = Teller()
    let failed = teller.write("tea", isAcknowledged: false)
    teller.read(failed)
    #expect(teller.verdict() == .holds)
    teller.history.writes[0].hasFailed = true
    #expect(teller.broken() == "A failed write never takes effect")
  }

  // MARK: Which requirement is cited

  private func finding(_ teller: Teller, changes: [MembershipChange] = []) throws -> Violation {
    var checker = VersionedStore(.siblings, replicas: 3)
    checker.changes = changes
    let found: Violation? =
      if case .violated(let violation) = checker.check(teller.history) { violation } else { nil }
    let violation = try #require(found)
    #expect(Suites.week2.requirements.map(\.id).contains(violation.requirement.id))
    return violation
  }

  @Test("R + W > N is cited only for a read with a quorum", arguments: [false, true])
  func citedMechanism(returnsSuperseded: Bool) throws {
    var teller = Teller()
    let first = teller.write("tea")
    if returnsSuperseded { teller.write(nil, client: 2, knowing: teller.read(first)) }
    let probe = teller.read(returnsSuperseded ? [first] : [])
    let suffix = returnsSuperseded ? "-supersedes" : ""
    #expect(try finding(teller).requirement.sentence.english.contains("R + W > N"))
    teller.history.reads[probe].quorum = nil
    #expect(try finding(teller).requirement.id == "anti-entropy" + suffix)
    for index in teller.history.writes.indices { teller.history.writes[index].isSloppy = true }
    #expect(try finding(teller).requirement.id == "hinted-handoff" + suffix)
  }

  @Test("a missing repair points at the read that should have made it")
  func missingRepair() throws {
    var teller = Teller()
    let repair = teller.read(teller.write("tea"), client: 3)
    let probe = teller.read(quorum: nil)
    teller.history.reads[probe].repairedBy = repair
    let violation = try finding(teller)
    #expect(violation.requirement.id == "read-repair")
    #expect(
      violation.expected?.english == "n1, which coordinated the earlier read, repairs its own record too")
    #expect(violation.subjects == [Subject(.value, "c1.1"), Subject(.key, "cart")])
    #expect(
      violation.witnesses.contains(.operation(client: 3, callMicroseconds: 2_000, returnMicroseconds: 2_500)))
  }

  @Test("a write that is lost in a membership change names the old and new replicas, if the key moved")
  func missingTransfer() throws {
    var teller = Teller()
    teller.write("tea")
    teller.read()
    var change = MembershipChange(view: 3, from: [1, 2, 3], to: [1, 2, 3, 4], openedMicroseconds: 1_600)
    #expect(try finding(teller, changes: [change]).requirement.id == "joint-quorum")
    (change.closedMicroseconds, change.settledMicroseconds) = (1_800, [2: 1_700])
    (change.oldReplicas, change.newReplicas) = (["cart": [1, 2, 3]], ["cart": [1, 2, 4]])
    let violation = try finding(teller, changes: [change])
    #expect(violation.requirement.id == "transfer")
    #expect(violation.evidence.contains("View 3 moved cart from n1, n2 and n3 to n1, n2 and n4."))
    #expect(violation.nodes == [4, 1, 2, 3])
    #expect(violation.witnesses.contains(.event(node: 2, microseconds: 1_700)))
    change.newReplicas = change.oldReplicas
    #expect(try finding(teller, changes: [change]).requirement.id == "acknowledged-writes-visible")
  }

  @Test("a superseded sibling names the read that the put's context came from")
  func contextOrigin() throws {
    var teller = Teller()
    let first = teller.write("tea")
    let second = teller.write("soap", client: 2, knowing: teller.read(first, client: 2))
    teller.read(first, second)
    let violation = try finding(teller)
    #expect(violation.evidence.hasSuffix("context of client 2's read through n1, which returned c1.1."))
    #expect(
      violation.witnesses.contains(.operation(client: 2, callMicroseconds: 2_000, returnMicroseconds: 2_500)))
  }

  @Test(
    "of replicas that differ, the one that missed a write or a deletion comes first",
    arguments: [false, true])
  func staleReplica(isDeleted: Bool) throws {
    var teller = Teller()
    let first = teller.write("tea")
    let missed = isDeleted ? teller.write(nil, knowing: teller.read(first)) : first
    teller.read(first, quorum: nil)
    let empty = teller.read(quorum: nil)
    teller.history.reads[empty].node = 2
    let violation = teller.history.explaining(divergence: try finding(teller), probes: 2)
    #expect(violation.nodes == (isDeleted ? [1, 2] : [2, 1]))
    #expect(violation.expected?.values.first == missed)
  }

  // MARK: Random histories

  /// One copy that keeps exactly the versions that nobody has superseded, and clients that know more or less of it.
  private struct Ideal {
    var teller = Teller()
    var choices: Generator
    /// The versions that are there, and for each client its last read with what was there then.
    var present: [String] = []
    var known: [Int: (read: Int, versions: [String])] = [:]

    init(seed: UInt64) { choices = Generator(seed: seed) }

    mutating func step() {
      let client = choices.below(4)
      if choices.below(2) == 0 {
        known[client] = (teller.read(present, client: client), present)
      } else {
        let seen = known[client]
        let isDeletion = choices.below(5) == 0
        let name = teller.write(
          isDeletion ? nil : "v\(teller.history.writes.count)", client: client, knowing: seen?.read,
          quorum: 1 + choices.below(3))
        present.removeAll { seen?.versions.contains($0) ?? false }
        present.append(name)
      }
    }
  }

  @Test("a store that keeps exactly what nobody has superseded is never blamed, and one lie is always seen")
  func ideal() {
    var lies = 0
    for seed in 1...4_000 {
      var ideal = Ideal(seed: UInt64(seed))
      for _ in 0..<(5 + seed % 30) { ideal.step() }
      #expect(ideal.teller.verdict() == .holds, "seed \(seed)")
      #expect(ideal.teller.verdict(.lastWriterWins) == .holds, "seed \(seed)")
      // One last read leaves out a version that is there, or brings one back that is not.
      let values = ideal.present.filter { name in
        ideal.teller.history.writes.contains { $0.name == name && $0.value != nil && !isExcused($0, ideal) }
      }
      let gone = ideal.teller.history.writes.map(\.name).filter { !ideal.present.contains($0) }
      var lossy = ideal
      if let lost = values.first {
        lossy.teller.read(lossy.present.filter { $0 != lost }, quorum: 3)
        #expect(lossy.teller.broken() == "Reads see acknowledged writes", "seed \(seed)")
        lies += 1
      }
      var haunted = ideal
      if let ghost = gone.first {
        haunted.teller.read(haunted.present + [ghost], quorum: 3)
        #expect(haunted.teller.broken() != nil, "seed \(seed)")
        lies += 1
      }
    }
    #expect(lies > 6_000)
  }

  /// A later write of the same client may stand for a write that is missing; so may one of whoever has read that.
  private func isExcused(_ write: VersionHistory.Write, _ ideal: Ideal) -> Bool {
    ideal.teller.history.writes.contains {
      $0.client == write.client && $0.callMicroseconds > write.callMicroseconds
    }
  }
}
