import Checkers
import Curriculum
import Diagnosis
import LabKit
import Runner
import Testing
import Weeks

@Suite("What week 2's nodes and clients say")
struct StoreWordsTests {
  private struct ToyClock: LamportClocking {
    var time = 0
    mutating func tick() -> Int {
      time += 1
      return time
    }
    mutating func receive(_ time: Int) -> Int {
      self.time = max(self.time, time)
      return tick()
    }
  }

  private struct ToyVector: VectorClocking {
    var counts: [ProcessID: Int] = [:]
    mutating func tick(at process: ProcessID) { counts[process, default: 0] += 1 }
    mutating func merge(_ other: ToyVector) { counts.merge(other.counts, uniquingKeysWith: max) }
    mutating func receive(_ other: ToyVector, at process: ProcessID) {
      merge(other)
      tick(at: process)
    }
    func compared(to other: ToyVector) -> CausalOrder { .equal }
  }

  private struct ToyPlacement: Placement {
    var nodes: [NodeID] = []
    init(hash: PlacementHash) {}
    mutating func add(_ node: NodeID, weight: Int) { nodes.append(node) }
    mutating func remove(_ node: NodeID) { nodes.removeAll { $0 == node } }
    func owner(of key: String) -> NodeID? { nodes.first }
    func preferenceList(for key: String, count: Int) -> [NodeID] { Array(nodes.prefix(count)) }
  }

  /// The words of all events and effects of a world that is asked these things.
  private func words<N: Node>(_ type: N.Type, _ requests: [some WireValue]) throws -> String {
    try picture(type, requests).events.flatMap { [$0.words] + $0.effects.map(\.words) }
      .map(\.english).joined(separator: "\n")
  }

  /// Client 1 asks n1 for one thing after the other, a millisecond apart.
  private func picture<N: Node>(
    _ type: N.Type, _ requests: [some WireValue], evidence: Text = "n1.", subjects: [Subject] = [],
    witnesses: [Violation.Witness] = []
  ) throws -> RunPicture {
    let world = World<N.Message>(type, count: 2, seed: 1)
    for node in 1...2 { try world.perform(.boot(node: node)) }
    var facts = RunFacts(
      week: "week2", scenario: "2A.toy", title: "a toy", seed: 1, nodeCount: 2, program: "toy",
      property: "Broken", evidence: evidence, descriptions: Suites.week2.descriptions)
    facts.witnesses = witnesses
    facts.subjects = subjects
    for (number, request) in requests.enumerated() {
      facts.requestBodies[number + 1] = request.wireBytes
      try world.perform(
        .request(
          node: 1, client: 1, operation: number + 1, atMicroseconds: number * 1_000, body: request.wireBytes))
    }
    _ = try world.advance(until: 100_000)
    return try RunPicture(trace: world.takeTrace(), about: facts)
  }

  @Test("a clock's requests and stamps are told in words")
  func clocks() throws {
    let words = try words(LamportProbe<ToyClock>.self, [ClockRequest.step, .send(to: NodeID(2))])
    #expect(words.contains("client 1 asks n1: take a local step"))
    #expect(words.contains("client 1 asks n1: send a message to n2"))
    #expect(words.contains("output local step with timestamp (1), wall clock 17"))
    #expect(words.contains("output receive event with timestamp (3), wall clock 17"))
  }

  @Test("what a vector clock counts is told in the order of its processes")
  func vectors() throws {
    var vector = ToyVector()
    for node in [3, 1, 3, 2] { vector.tick(at: ProcessID(node: NodeID(node), boot: node)) }
    let stamp = try WireCodec.encode(vector)
    let words = try words(VectorProbe<ToyVector>.self, [ClockRequest.describe(stamp)])
    #expect(words.contains("reply to request 1: n1 1, n2/2 1, n3/3 2"), "\(words)")
  }

  @Test("what the evidence speaks of is pointed at, operations and events alike")
  func witnesses() throws {
    let requests = [StoreRequest.locate("a"), .locate("b"), .locate("c")]
    let second = Violation.Witness.operation(client: 1, callMicroseconds: 1_000, returnMicroseconds: nil)
    let store = try picture(ToyStore.self, requests, witnesses: [second])
    #expect(store.operations.map(\.isConcerned) == [false, true, false])
    #expect(store.violation.event == store.operations[1].replies.last)
    #expect(store.facts.concernedNodes == [1])

    let step = Violation.Witness.event(node: 1, microseconds: 1_000)
    let clock = try picture(
      LamportProbe<ToyClock>.self, [ClockRequest.step, .step, .step], witnesses: [step])
    let event = try #require(clock.violation.event)
    #expect(clock.events[event].timeMicroseconds == 1_000 && clock.violation.named == [event])
  }

  @Test("events about the violation's subjects are told, each saying once, and what the node did next")
  func mentions() throws {
    let requests = ["k22", "a/k2", "k2", "k1", "k2"].map { StoreRequest.locate($0) }
    let picture = try picture(ToyStore.self, requests, subjects: [Subject(.key, "k2"), Subject(.key, "k9")])
    let named = try #require(picture.violation.named)
    let words = [
      "client 1 asks n1: locate the replicas of k2", "client 1 asks n1: locate the replicas of k1",
    ]
    #expect(named.map { picture.events[$0].words.english } == words)
    #expect(picture.violation.decisive.contains(named[0]))
    #expect(try self.picture(ToyStore.self, requests, evidence: "n1 lost k2.").violation.named == nil)
  }

  @Test("a placement's requests and answers are told in words")
  func placement() throws {
    let keys = KeyRange(first: 1, count: 5)
    let words = try words(
      PlacementProbe<ToyPlacement>.self,
      [
        PlacementRequest.add(NodeID(7), weight: 2), .owners(keys), .preferenceLists(keys, count: 1),
        .remove(NodeID(7)),
      ])
    #expect(words.contains("client 1 asks n1: add n7, weight 2"))
    #expect(words.contains("client 1 asks n1: get the owners of 5 keys"))
    #expect(words.contains("n7; n7; n7; … 5 in total"))
    #expect(words.contains("client 1 asks n1: remove n7"))
  }

  private struct ToyStore: StoreNode {
    typealias Message = NoMessage
    init(id: NodeID, members: [NodeID]) {}
    var status: StoreStatus { StoreStatus(keys: 0, open: 0) }
    mutating func start(from disk: Disk, _ context: inout Context<Self>) {}
    mutating func receive(_ message: NoMessage, from sender: NodeID, _ context: inout Context<Self>) {}
    mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {}
    mutating func handle(_ request: StoreRequest, replyTo token: Token, _ context: inout Context<Self>) {
      switch request {
      case .get: context.reply(.found([StoreVersion(WriteID(client: 3, number: 2), nil)], .none), to: token)
      case .put: context.reply(.unknown, to: token)
      case .locate: context.reply(.replicas([2, 1]), to: token)
      case .view(let view): context.reply(.settled(view.number), to: token)
      }
    }
  }

  @Test("a store's requests and answers are told in words")
  func store() throws {
    let version = StoreVersion(WriteID(client: 1, number: 4), "cup")
    let words = try words(
      ToyStore.self,
      [
        StoreRequest.put("tea", version, .none, .sloppy(2)), .get("tea", .strict(3)), .locate("tea"),
        .view(MembershipView(number: 7, members: [1, 2], next: [1, 3])), .get("tea", .linearizable),
      ])
    #expect(words.contains("client 1 asks n1: put tea as c1.4, W = 2, sloppy quorum, without a context"))
    #expect(words.contains("unknown"))
    #expect(words.contains("get tea, R = 3"))
    #expect(words.contains("found versions c3.2 (a deletion)"))
    #expect(words.contains("the replicas are n2 n1"))
    #expect(words.contains("view 7: members n1 n2, next members n1 n3"))
    #expect(words.contains("view 7 is settled"))
    #expect(words.contains("get tea, linearizable"))
  }

  @Test("a put says where its context came from, and a cart's reply lists its items")
  func contextsAndCarts() throws {
    let descriptions = Suites.week2.descriptions
    let put = StoreRequest.put(
      "tea", StoreVersion(WriteID(client: 1, number: 4), "cup"), CausalContext(7), .strict(2))
    let request = try #require(descriptions.request(put.wireBytes, in: "store"))
    #expect(request.words.english == "put tea as c1.4, W = 2, context of its last get")
    #expect(request.subjects == [Subject(.value, "c1.4"), Subject(.key, "tea")])
    let change = CartRequest.change([3], add: ["tea"], remove: [])
    #expect(
      descriptions.request(change.wireBytes, in: "cart")?.words.english == "copy version 3, add item tea")
    for version in 1...130 {
      let reply = CartReply(version: version, items: ["tea"])
      #expect(descriptions.reply(reply.wireBytes, in: "cart")?.english == "version \(version) holds { tea }")
    }
  }
}
