import LabKit

extension ContractSamples {
  static func week2() throws -> ContractSamples {
    var samples = ContractSamples(module: "clocks")
    // Only probes exchange it, in their own language's encoding.
    samples.unusedTypes = ["StampedMessage"]
    samples.addClocks()
    samples.addPlacement()
    samples.addCart()
    try samples.addStore()
    samples.addStoreBounds()
    return samples
  }

  private static func pair(_ range: ClosedRange<Int>) -> String {
    "(\(range.lowerBound), \(range.upperBound))"
  }

  private mutating func addClocks() {
    add(
      "ClockRequest",
      [
        (ClockRequest.step, "Step()"), (.send(to: 12), "Send('n12')"),
        (.compare([[97], [], [98, 99]]), "Compare((b'a', b'', b'bc'))"),
        (.merge([97], [98]), "Merge(b'a', b'b')"), (.describe([97]), "Describe(b'a')"),
      ])
    add(
      "ClockReply",
      [
        (
          ClockReply.orders([.before, .after, .equal, .concurrent]),
          "Orders((CausalOrder.BEFORE, CausalOrder.AFTER, CausalOrder.EQUAL, CausalOrder.CONCURRENT))"
        ), (.merged([97]), "Merged(b'a')"), (.described("n1 3"), "Described('n1 3')"),
      ])
    let kinds: [(StampedEvent.Kind, String)] = [(.step, "STEP"), (.send, "SEND"), (.arrival, "RECEIVE")]
    add(
      "StampedEvent",
      kinds.map {
        (
          StampedEvent(kind: $0, wall: 1_700_000_000_000, numbers: [300, -1], stamp: [97]),
          "StampedEvent(EventKind.\($1), 1700000000000, (300, -1), b'a')"
        )
      })
    expect("str(ProcessId('n2'))", equals: "'\(ProcessID(node: 2))'")
    expect("str(ProcessId('n2', 3))", equals: "'\(ProcessID(node: 2, boot: 3))'")
    expect("list(SERVER_OFFSETS_MS)", equals: ClockBounds.serverOffsetsMilliseconds)
    expect("MAX_SYNCHRONIZED_SKEW_MS", equals: ClockBounds.synchronisedMilliseconds)
    expect("MAX_JUMP_MS", equals: ClockBounds.jumpMilliseconds)
  }

  private mutating func addPlacement() {
    module = "placement"
    let keys = KeyRange(first: 100, count: 2)
    add(
      "PlacementRequest",
      [
        (PlacementRequest.begin(PlacementHash(seed: .max, bits: 8)), "Reset(PlacementHash(2**64 - 1, 8))"),
        (.add(98, weight: 2), "AddNode('n98', 2)"), (.remove(4), "RemoveNode('n4')"),
        (.owners(keys), "GetOwners(KeyRange(100, 2))"),
        (.preferenceLists(keys, count: 3), "GetPreferenceLists(KeyRange(100, 2), 3)"),
      ])
    add(
      "PlacementReply",
      [
        (PlacementReply.done, "Done()"), (.owners([2, nil, 99]), "Owners(('n2', None, 'n99'))"),
        (.preferenceLists([[2, 1], []]), "PreferenceLists((('n2', 'n1'), ()))"),
      ])
    expect("KeyRange(100, 2).names()", equals: Array(keys.keys))
    var random = RandomStream(seed: 2)
    for text in ["", "n1/0", "장바구니 #1"] + (0..<30).map({ _ in KeyRange.key(random.next(in: 0...1_000_000)) })
    {
      let (seed, bits) = (random.next(), random.next(in: 1...64))
      expect("PlacementHash()('\(text)')", equals: PlacementHash()(text))
      expect(
        "PlacementHash(\(seed), \(bits))('\(text)')", equals: PlacementHash(seed: seed, bits: bits)(text))
    }
    expect("BALANCE_KEYS", equals: PlacementBounds.balancedKeys)
    expect("BALANCE_NODES", equals: PlacementBounds.balancedNodes)
    expect("MAX_KEYS_PERCENT", equals: PlacementBounds.mostKeysPercent)
    expect("JOIN_SHARE_PERCENT", equals: Self.pair(PlacementBounds.movedPercent))
    expect("WEIGHTED_SHARE_PERCENT", equals: Self.pair(PlacementBounds.weightedPercent))
    expect("MIN_VIRTUAL_NODES", equals: PlacementBounds.leastVirtualNodes)
    expect("COLLISION_BITS", equals: PlacementBounds.collidingBits)
  }

  private mutating func addCart() {
    module = "cart"
    add(
      "CartRequest",
      [
        (
          CartRequest.change([0, 70], add: ["a", "b"], remove: ["c"]),
          "CartRequest((0, 70), ('a', 'b'), ('c',))"
        )
      ])
    add("CartReply", [(CartReply(version: 7, items: ["a", "b"]), "CartReply(7, ('a', 'b'))")])
  }

  private mutating func addStore() throws {
    module = "store"
    let write = WriteID(client: 1, number: 200)
    // A context's content is opaque to lab. These bytes are labkit's encoding of True.
    let context = try CausalContext(wireBytes: [2, 0, 2])
    add(
      "StoreRequest",
      [
        (StoreRequest.get("k", .strict(2)), "Get('k', Strict(2))"),
        (.get("", .sloppy(3)), "Get('', Sloppy(3))"),
        (
          .put("k", StoreVersion(write, "v"), context, .linearizable),
          "Put('k', StoreVersion(WriteId(1, 200), 'v'), CausalContext(True), Linearizable())"
        ),
        (
          .put("k", StoreVersion(write, nil), .none, .strict(1)),
          "Put('k', StoreVersion(WriteId(1, 200), None), CausalContext(), Strict(1))"
        ), (.locate("k"), "Locate('k')"),
        (.view(MembershipView(number: 5, members: [1, 2])), "MembershipView(5, ('n1', 'n2'))"),
        (
          .view(MembershipView(number: 6, members: [1], next: [3, 4])),
          "MembershipView(6, ('n1',), ('n3', 'n4'))"
        ),
      ])
    add(
      "StoreReply",
      [
        (
          StoreReply.found([StoreVersion(write, "")], context),
          "Found((StoreVersion(WriteId(1, 200), ''),), CausalContext(True))"
        ), (.stored, "Stored()"), (.failed, "Failed()"), (.unknown, "Unknown()"),
        (.replicas([3, 1]), "Replicas(('n3', 'n1'))"), (.settled(7), "Settled(7)"),
      ])
    expect("str(WriteId(1, 200))", equals: "'\(write)'")
    expect("Linearizable().count", equals: Quorum.linearizable.count)
    expect("list(StoreStatus.__match_args__)", equals: StoreStatus.fieldNames)
  }

  private mutating func addStoreBounds() {
    expect("REPLICAS", equals: StoreBounds.replicas)
    expect("ANSWER_MS", equals: StoreBounds.answerMilliseconds)
    expect("SUCCESS_MS", equals: StoreBounds.successMilliseconds)
    expect("SLOW_REPLICA_MS", equals: Self.pair(StoreBounds.slowMilliseconds))
    expect("REPAIR_MS", equals: StoreBounds.repairMilliseconds)
    expect("CONVERGENCE_MS", equals: StoreBounds.agreementMilliseconds)
    expect("SETTLE_MS", equals: StoreBounds.settleMilliseconds)
    expect("MANY_KEYS", equals: StoreBounds.manyKeys)
    expect("VALUE_BYTES", equals: StoreBounds.valueBytes)
    expect("DIFFERING_KEYS", equals: StoreBounds.differingKeys)
    expect("MAX_TRAFFIC_PERCENT", equals: StoreBounds.exchangedPercent)
    expect("MANY_NODES", equals: StoreBounds.manyNodes)
    expect("DISK_SHARE_PERCENT", equals: Self.pair(StoreBounds.diskPercent))
    expect("OVERHEAD_BYTES", equals: StoreBounds.overheadBytes)
  }
}
