import Checkers
import LabKit
import Runner
import Workloads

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

  /// Writes keys that are long or contain separators, and `count` others, through one node. All must survive a restart.
  static func requireUnusualKeysAfterRestart(_ trial: Trial, count: Int) throws -> ManyKeys {
    let long = String(repeating: "k", count: 1_000)
    let names =
      ["//", "order/1/2", "order:1|2", "order-1_2.3", "주문 #1", long + "1", long + "2"]
      + (0..<count).map(KeyRange.key)
    let store = ManyKeys(trial, named: names)
    try trial.always {
      try store.write(names.indices, quorum: 2, through: [trial.choices.next(in: trial.nodes)])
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
    var open: [SentRequest] = []
    for number in keys {
      count += 1
      let value = value ?? String(repeating: "v", count: valueBytes - 8) + "\(10_000_000 + count)"
      let version = StoreVersion(WriteID(client: client, number: count), value)
      writes[number] = version
      let body = StoreRequest.put(key(number), version, .none, isSloppy ? .sloppy(quorum) : .strict(quorum))
      open.append(
        trial.send(body, to: nodes[number % nodes.count], client: client, afterMicroseconds: open.count * 200)
      )
    }
    let limit = keys.count / 5 + StoreBounds.answerMilliseconds
    _ = try trial.advance(
      until: { open.allSatisfy(\.isAnswered) }, withinMilliseconds: limit, stepMilliseconds: 200)
    try ManyKeysChecker().requireStored(
      Array(zip(keys.map(key), open)), quorum: quorum, isSloppy: isSloppy, through: nodes)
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
      let request = trial.send(StoreRequest.get(key(number), .strict(quorum)), to: node, client: client)
      let reply: StoreReply? = try request.awaitReply(withinMilliseconds: StoreBounds.answerMilliseconds)
      try ManyKeysChecker().requireNewest(
        writes[number], of: key(number), in: reply, to: request, quorum: quorum, citing: requirement)
    }
  }
}
