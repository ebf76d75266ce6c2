import Bridge
import Foundation
import LabKit
import Languages
import Testing
import Weeks

struct AnswerTests {
  private static let status =
    #""status":{"role":"LEADER","term":3,"vote":"n2","commit_index":1,"last_index":2,"snapshot_index":0,"members":["n1","n64"]}"#
  private static let valid = [
    "{}",
    #"{ "effects" : [ {"send": {"Vote": {"a": [1, -2.5e3, null, true, "\ud83d\ude00\n"]}}, "to": ["n1", "n2"]} ] }"#,
    #"{"effects":[{"timer":"t","after_ms":0.0001},{"cancel":"t"},{"persist":"k","value":{}}],\#(status)}"#,
    #"{"effects":[{"reply":{"NotLeader":{}},"to":"c1#2","stack":[{"file":"a","line":1}]}],"log":[{"term":1,"digest":"7"}]}"#,
    #"{"effects":[{"output":{"Applied":{"index":1,"term":1,"command":{"id":"9","payload":"YQ=="}}}}]}"#,
  ]

  private let raft: Contract

  init() throws {
    let schema = try JSON(Array(DerivedContract.of(Suites.week1).schema.utf8))
    raft = try #require(Contract.all(in: schema)["raft"])
  }

  private func answer(_ line: String) throws -> Answer { try Answer(JSON(Array(line.utf8)), contract: raft) }

  @Test func `A status becomes the numbers that LabKit reports`() throws {
    let expected = RaftStatus(
      role: .leader, term: 3, vote: NodeID(2), leader: nil, commitIndex: 1, lastIndex: 2,
      members: [NodeID(1), NodeID(64)])
    #expect(try answer(Self.valid[2]).status == expected.fields)
  }

  @Test func `An output is what LabKit reads, and a tiny delay lets time pass`() throws {
    guard case .output(let body) = try answer(Self.valid[4]).effects[0].action,
      case .setTimer(_, let microseconds) = try answer(Self.valid[2]).effects[0].action
    else { throw CancellationError() }
    #expect(
      try RaftOutput(wireBytes: body) == .applied(index: 1, term: 1, command: Command(id: 9, payload: [97])))
    #expect(microseconds == 1)
  }

  @Test(arguments: [
    (#"{"efects":[]}"#, "efects"), (#"{"effects":{}}"#, "effects"), (#"{"effects":[7]}"#, "effects[0]"),
    (#"{"effects":[{"cancel":"a"},{"send":{"A":{}},"to":"n65"}]}"#, "effects[1].to"),
    (#"{"effects":[{"send":"text","to":"n1"}]}"#, "effects[0].send"),
    (#"{"effects":[{"timer":"a"}]}"#, "effects[0].after_ms"),
    (#"{"effects":[{"timer":"a","after_ms":1e300}]}"#, "effects[0].after_ms"),
    (#"{"effects":[{"timer":"a","after_ms":1,"persist":"k"}]}"#, "effects[0].persist"),
    (
      #"{"effects":[{"reply":{"Accepted":{"index":1,"term":1.5}},"to":"c1#1"}]}"#,
      "effects[0].reply.Accepted.term"
    ),
    (#"{"effects":[{"reply":{"Refused":{}},"to":"n1"}]}"#, "effects[0].to"),
    (
      #"{"effects":[{"reply":{"NotLeader":{"leader":"n1"}},"to":"c1#1"}]}"#,
      "effects[0].reply.NotLeader.leader"
    ),
    (
      #"{"effects":[{"output":{"Restored":{"index":1,"snapshot":"a"}}}]}"#,
      "effects[0].output.Restored.snapshot"
    ),
    (#"{"status":{"role":"leader"}}"#, "status.role"), (#"{"log":[{"term":1,"digest":7}]}"#, "log[0].digest"),
  ])
  func `A wrong answer names its field`(line: String, path: String) throws {
    #expect(#expect(throws: Mismatch.self) { try answer(line) }?.path == path)
  }

  @Test func `Nesting past the limit is refused`() {
    #expect(throws: JSONSyntaxError.self) { try JSON([UInt8](repeating: UInt8(ascii: "["), count: 1 << 20)) }
  }

  /// With `LAB_FUZZ_SECONDS`, it goes on for that long.
  @Test func `A damaged answer is read or refused, and what is read is JSON`() throws {
    let end = Date() + (ProcessInfo.processInfo.environment["LAB_FUZZ_SECONDS"].flatMap(Double.init) ?? 0)
    let pieces = [
      "\"", "\\", "\\u", "{", "}", "[", "]", ",", ":", "-", "e", ".", "=", "null", "9223372036854775808",
    ]
    var random = RandomStream(seed: 137)
    func index(below count: Int) -> Int { Int(random.next() % UInt64(count)) }
    var counts = (tried: 0, parsed: 0, accepted: 0)
    while counts.tried < 20_000 || Date() < end {
      var bytes = Array(Self.valid[index(below: Self.valid.count)].utf8)
      for _ in 0...index(below: 3) {
        let start = index(below: bytes.count + 1)
        let donor = Array(Self.valid[index(below: Self.valid.count)].utf8)
        let insertions = [
          [], [UInt8(index(below: 256))], Array(pieces[index(below: pieces.count)].utf8),
          Array(donor.dropFirst(index(below: donor.count)).prefix(index(below: 30))),
        ]
        bytes.replaceSubrange(
          start..<min(bytes.count, start + index(below: 4)), with: insertions[index(below: 4)])
      }
      counts.tried += 1
      guard let json = try? JSON(bytes) else { continue }
      counts.parsed += 1
      _ = Description.of(json)
      if (try? Answer(json, contract: raft)) != nil { counts.accepted += 1 }
      // Foundation also refuses invalid Unicode, and numbers that it cannot represent.
      let text = String(decoding: bytes, as: UTF8.self)
      guard bytes.allSatisfy({ $0 < 128 }), !text.contains("\\u"), !text.contains(/\d[eE][+-]?\d{2}|\d{19}/)
      else {
        continue
      }
      #expect(
        (try? JSONSerialization.jsonObject(with: Data(bytes), options: .fragmentsAllowed)) != nil, "\(text)")
    }
    print("answers:", counts)
    #expect(counts.accepted > 500 && counts.accepted < counts.parsed && counts.parsed < counts.tried)
  }
}
