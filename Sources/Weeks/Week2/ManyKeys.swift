import Checkers
import LabKit
import Runner

/// Many keys at once, each written without a context and read alone.
final class ManyKeys {
  /// The size of one copy of all keys and values, which is the unit of the traffic bounds.
  static let fullCopyBytes: Int = StoreBounds.manyKeys * (StoreBounds.valueBytes + 8)

  private let trial: Trial
  /// What the keys are called, if it matters.
  private let names: [String]?
  private let client: Int
  private let valueBytes: Int
  /// The value of every key, instead of one of `valueBytes`.
  private let value: String?
  private var writes: [Int: StoreVersion] = [:]
  private var count = 0

  init(
    _ trial: Trial, named names: [String]? = nil, client: Int = 9, valueBytes: Int = StoreBounds.valueBytes,
    value: String? = nil
  ) {
    self.value = value
    (self.client, self.valueBytes) = (client, valueBytes)
    self.trial = trial
    self.names = names
  }

  /// Requires keys that are empty or contain common separators to survive a restart of all nodes.
  static func requireUnusualKeysAfterRestart(_ trial: Trial) throws -> ManyKeys {
    let names = ["", "/", "cart/1/2", "cart:1|2", "cart-1_2.3", "장바구니 #1"]
    let store = ManyKeys(trial, named: names)
    try trial.always {
      try store.write(names.indices, quorum: 2)
      for node in trial.nodes { trial.crash(node) }
      trial.boot(trial.nodes)
      try trial.advance(milliseconds: 1)
      try store.requireNewest(names.indices, through: 1, quorum: 2, citing: .acknowledgedWritesVisible)
    }
    return store
  }

  func key(_ number: Int) -> String { names?[number] ?? KeyRange.key(10_000 + number) }

  /// Writes each key once, through one node after the other, and waits until all are stored.
  func write(_ keys: Range<Int>, quorum: Int, isSloppy: Bool = false, through nodes: [Int]? = nil) throws {
    let nodes = nodes ?? Array(trial.nodes)
    var open: [Int] = []
    for number in keys {
      count += 1
      let value = value ?? String(repeating: "v", count: valueBytes - 8) + "\(10_000_000 + count)"
      let version = StoreVersion(WriteID(client: client, number: count), value)
      writes[number] = version
      open.append(
        trial.request(
          StoreRequest.put(
            key(number), version, .none, isSloppy ? .sloppy(quorum) : .strict(quorum)),
          to: nodes[number % nodes.count], client: client, afterMicroseconds: open.count * 200, isStep: false)
      )
    }
    let limit = keys.count / 5 + StoreBounds.answerMilliseconds
    let isDone = try trial.advance(
      until: { open.allSatisfy { self.trial.replies[$0] != nil } }, withinMilliseconds: limit,
      stepMilliseconds: 200)
    let stored = open.count { trial.replies[$0]?.body == StoreReply.stored.wireBytes }
    guard isDone, stored == keys.count else {
      let failed = zip(keys, open).filter { trial.replies[$1]?.body != StoreReply.stored.wireBytes }.prefix(1)
        .map(\.0)
      if isSloppy {
        throw Violation(
          .sloppyQuorumAvailable,
          seen:
            "All \(keys.count) sloppy writes with W = \(quorum) must succeed, because enough nodes were reachable, but only \(stored) did.",
          subjects: failed.map { Subject(.key, key($0)) }, nodes: nodes.map { NodeID($0) })
      }
      throw Violation(
        .requestsSucceed,
        seen:
          """
          Only \(stored) of \(keys.count) writes succeeded. They were sent at 5 per ms with W = \(quorum), \
          and enough replicas were reachable for all to succeed.
          """,
        subjects: failed.map { Subject(.key, key($0)) }, nodes: failed.map { NodeID(nodes[$0 % nodes.count]) }
      )
    }
  }

  /// Reads some of the keys that were written.
  func requireSample(through node: Int, quorum: Int, citing requirement: Requirement) throws {
    let sample = trial.choices.shuffled(writes.keys.sorted()).prefix(20)
    try requireNewest(sample, through: node, quorum: quorum, citing: requirement)
  }

  /// Demands that a node, asked for so many replicas' word, knows the newest version of each of these keys.
  func requireNewest(
    _ keys: some Sequence<Int>, through node: Int, quorum: Int = 1, citing requirement: Requirement
  )
    throws
  {
    for number in keys {
      let call = trial.nowMicroseconds
      let request = trial.request(
        StoreRequest.get(key(number), .strict(quorum)), to: node, client: client, isStep: false)
      _ = try trial.advance(
        until: { self.trial.replies[request] != nil }, withinMilliseconds: StoreBounds.answerMilliseconds)
      let reply = try trial.replies[request].map { try StoreReply(wireBytes: $0.body) }
      let write = writes[number]?.write
      let witness = Violation.Witness.operation(
        client: client, callMicroseconds: call, returnMicroseconds: nil)
      if case .found(let versions, _) = reply, let found = versions.first(where: { $0.write == write }) {
        guard found != writes[number] else { continue }
        throw Violation(
          .nothingInvented.headed("A read returns values unchanged"),
          seen:
            "A read of \(StoreWords.key(key(number))) through n\(node) must return \(found.write) with the value that was written, but it returned a different value.",
          subjects: [Subject(.value, found.write), Subject(.key, key(number))], nodes: [NodeID(node)],
          witnesses: [witness])
      }
      let outcome: Text = reply.map(StoreWords.words) ?? "no answer"
      throw Violation(
        requirement, expected: write.map { "a result that includes \($0)" },
        seen: """
          A read of \(StoreWords.key(key(number))) through n\(node) with R = \(quorum) must return the latest \
          acknowledged write, but its outcome was: \(outcome).
          """,
        subjects: [write.map { Subject(.value, $0) }, Subject(.key, key(number))].compactMap(\.self),
        nodes: [NodeID(node)],
        witnesses: [witness])
    }
  }
}
