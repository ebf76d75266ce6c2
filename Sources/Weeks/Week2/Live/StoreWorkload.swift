import Checkers
import Cluster
import Foundation
import HTTPSupport
import Histories
import LabKit
import NIOHTTP1
import Platform
import Synchronization

/// Clients of week 2's store, who pass on with what they write what they have read. Each value is written once, and names its
/// write.
final class StoreWorkload: ChaosWorkload {
  private static let (keys, restMilliseconds) = (4, 25)
  /// How long a node may take to answer a read in the end. It may have started a moment ago.
  private static let patienceMicroseconds = 10_000_000

  let history = HistoryRecorder()

  private let firstPort: Int
  private let nodes: Int
  private let prefix = "chaos-\(UInt32.random(in: .min ... .max))-"
  private let histories: Mutex<StoreHistories>
  private let keepsSiblings = Mutex(false)

  init(firstPort: Int, nodes: Int) {
    self.firstPort = firstPort
    self.nodes = nodes
    histories = Mutex(StoreHistories(prefix: prefix, width: Self.keys))
  }

  /// What a client has read last of a key: which read it was, and its context.
  private typealias Known = (read: Int, context: String)

  func work(client: Int, until endMicroseconds: Int, log: CallLog) async {
    var caller = ClusterCaller(firstPort: firstPort)
    defer { caller.close() }
    var choices = RandomStream(seed: UInt64(client))
    var known: [Int: Known] = [:]
    var count = 0
    while Clock.uptimeMicroseconds < endMicroseconds {
      let (place, node) = (choices.next(in: 0...Self.keys - 1), choices.next(in: 1...nodes))
      let key = histories.withLock { $0.key(at: place) }
      let begin = Clock.uptimeMicroseconds
      let isAnswered: Bool
      if let context = known[key], choices.next(in: 0...1) == 0 {
        count += 1
        isAnswered = await write("\(client).\(count)", key, context, by: client, at: node, through: &caller)
      } else {
        let read = await read(key, by: client, at: node, through: &caller)
        isAnswered = read != nil
        known[key] = read ?? known[key]
      }
      await log.note(since: begin, isAnswered: isAnswered)
      try? await Task.sleep(for: .milliseconds(Self.restMilliseconds))
    }
  }

  private func read(_ key: Int, by client: Int, at node: Int, through caller: inout ClusterCaller) async
    -> Known?
  {
    let begin = Clock.uptimeMicroseconds
    guard case .answered(let answer) = await caller.ask(node, .GET, "/kv/\(prefix)\(key)"),
      let context = answer.headers[StoreService.contextHeader].first
    else {
      history.record(client: client, .get("\(prefix)\(key)"), .failed, since: begin)
      return nil
    }
    let values: [String]
    switch answer.status {
    case 200: values = [String(decoding: answer.body, as: UTF8.self)]
    case 300:
      values =
        (try? JSONDecoder().decode([String: [String]].self, from: Data(answer.body)))?["siblings"] ?? []
      keepsSiblings.withLock { $0 = true }
    default: values = []
    }
    let (name, found) = (
      EDN.string("\(prefix)\(key)"), values.count > 1 ? EDN.set(values.map(EDN.string)) : EDN(values.first)
    )
    history.record(
      client: client, "read", .vector([name, .nothing]), .ok(.vector([name, found])), since: begin)
    return histories.withLock { histories in
      let read = VersionHistory.Read(
        client: client, node: NodeID(node), quorum: StoreService.ordinaryQuorum, callMicroseconds: begin,
        returnMicroseconds: Clock.uptimeMicroseconds,
        found: values.map { VersionHistory.Version(name: $0, value: $0) })
      return (histories.append(read, to: key), context)
    }
  }

  private func write(
    _ value: String, _ key: Int, _ known: Known, by client: Int, at node: Int,
    through caller: inout ClusterCaller
  ) async -> Bool {
    let write = VersionHistory.Write(
      name: value, value: value, client: client, context: known.read, quorum: StoreService.ordinaryQuorum,
      callMicroseconds: Clock.uptimeMicroseconds)
    let place = histories.withLock { $0.append(write, to: key) }
    let headers: HTTPHeaders = [
      StoreService.contextHeader: known.context, StoreService.clientHeader: "\(client)",
    ]
    let outcome = await caller.ask(node, .PUT, "/kv/\(prefix)\(key)", headers: headers, body: value)
    // A write that missed its quorum may still be on some replicas.
    let isAcknowledged = if case .answered(let answer) = outcome { answer.status == 204 } else { false }
    history.record(
      client: client, .put("\(prefix)\(key)", value), isAcknowledged ? .ok(.done) : .unknown,
      since: write.callMicroseconds)
    guard case .answered(let answer) = outcome else { return false }
    histories.withLock { histories in
      histories.settle(place, of: key) { write in
        if answer.status == 204 { write.acknowledgedMicroseconds = Clock.uptimeMicroseconds }
        if answer.status == 503 { write.hasFailed = true }
      }
    }
    return isAcknowledged
  }

  /// Whether a node answers a read, be it when it is asked again.
  private func answers(_ key: Int, at node: Int, through caller: inout ClusterCaller) async -> Bool {
    let end = Clock.uptimeMicroseconds + Self.patienceMicroseconds
    while await read(key, by: 0, at: node, through: &caller) == nil {
      guard Clock.uptimeMicroseconds < end else { return false }
      try? await Task.sleep(for: .milliseconds(100))
    }
    return true
  }

  func judge(pauses: [NodePause], tell: (Text) -> Void) async -> Verdict {
    var caller = ClusterCaller(firstPort: firstPort)
    defer { caller.close() }
    for key in histories.withLock({ $0.keys.indices }) {
      for node in 1...nodes where !(await answers(key, at: node, through: &caller)) {
        return .violated(
          Violation(
            .quorumAvailable,
            seen:
              "All nodes are up and all links work, but n\(node) does not answer a read of \(prefix + String(key)).",
            subjects: [Subject(.key, prefix + String(key))], nodes: [NodeID(node)]))
      }
    }
    let checker = VersionedStore(
      keepsSiblings.withLock { $0 } ? .siblings : .lastWriterWins, replicas: StoreBounds.replicas)
    for history in histories.withLock({ $0.keys }) {
      if case .violated(let violation) = checker.check(history) { return .violated(violation) }
    }
    return .holds
  }
}
