import Checkers
import Cluster
import HTTPSupport
import LabKit
import NIOHTTP1
import Platform
import Synchronization

/// Clients of week 1's store: reads, writes, comparisons and additions on a few keys; each value is written once.
final class KeyValueWorkload: ChaosWorkload {
  private static let keys = 5
  /// How long a client rests between two operations, and how long it tries to be taken in.
  private static let (restMilliseconds, patienceMilliseconds) = (10, 10_000)
  private static let restlessMilliseconds = 100

  let history = HistoryRecorder()

  private let firstPort: Int
  private let nodes: Int
  /// Keys of earlier clients are none of these.
  private let prefix = "chaos-\(UInt32.random(in: .min ... .max))-"
  /// Histories begin at 0: their times are read by people.
  private let startMicroseconds = Clock.uptimeMicroseconds
  private var now: Int { Clock.uptimeMicroseconds - startMicroseconds }
  private let operations = Mutex<[Operation<KeyValueInput, KeyValueOutput>]>([])

  init(firstPort: Int, nodes: Int) {
    self.firstPort = firstPort
    self.nodes = nodes
  }

  func work(client: Int, until endMicroseconds: Int, log: CallLog) async {
    // An old leader lies only to those who still ask it while others write elsewhere already. So every second client soon gives
    // up, and asks any node.
    let isRestless = client.isMultiple(of: 2)
    var caller = ClusterCaller(
      firstPort: firstPort,
      patienceMilliseconds: isRestless ? Self.restlessMilliseconds : Self.patienceMilliseconds)
    defer { caller.close() }
    var choices = RandomStream(seed: UInt64(client))
    var node = (client - 1) % nodes + 1
    var count = 0
    while Clock.uptimeMicroseconds < endMicroseconds {
      count += 1
      if isRestless { node = choices.next(in: 1...nodes) }
      let key = "\(prefix)\(choices.next(in: 1...Self.keys))"
      let value = "\(client).\(count)"
      let input: KeyValueInput =
        switch choices.next(in: 1...10) {
        case 1...5: .get(key)
        case 6...8: .put(key, value)
        case 9: .compareAndSet(key, expected: nil, new: value)
        default: .delete(key)
        }
      let begin = Clock.uptimeMicroseconds
      let outcome = await carryOut(input, by: client, through: &caller, at: &node)
      if case .ok = outcome {
        await log.note(since: begin, isAnswered: true)
      } else {
        await log.note(since: begin, isAnswered: false)
      }
      try? await Task.sleep(for: .milliseconds(Self.restMilliseconds))
    }
  }

  /// Asks until a node takes the operation in; what it answers then is what the client is told.
  private func carryOut(
    _ input: KeyValueInput, by client: Int, through caller: inout ClusterCaller, at node: inout Int
  ) async -> Checkers.Outcome<KeyValueOutput> {
    let begin = Clock.uptimeMicroseconds
    let place = operations.withLock { operations in
      operations.append(
        Operation(id: operations.count + 1, client: client, call: now, input: input))
      return operations.count - 1
    }
    let end = Clock.uptimeMicroseconds + Self.patienceMilliseconds * 1_000
    var outcome = Checkers.Outcome<KeyValueOutput>.failed
    asking: while Clock.uptimeMicroseconds < end {
      let (method, headers, body) = Self.request(for: input)
      switch await caller.ask(node, method, "/kv/\(input.key)", headers: headers, body: body) {
      case .answered(let answer):
        if answer.status == 307, let leader = caller.node(in: answer) {
          node = leader
          continue
        }
        if answer.status == 503 { break }
        outcome = Self.output(of: answer, to: input).map { .ok($0) } ?? .unknown
        break asking
      case .lost:
        outcome = .unknown
        node = node % nodes + 1
        break asking
      case .refused: break
      }
      node = node % nodes + 1
      try? await Task.sleep(for: .milliseconds(20))
    }
    operations.withLock {
      $0[place].return = now
      $0[place].outcome = outcome
    }
    history.record(client: client, input, outcome, since: begin)
    return outcome
  }

  private static func request(for input: KeyValueInput) -> (HTTPMethod, HTTPHeaders, String) {
    switch input {
    case .get: (.GET, [:], "")
    case .put(_, let value): (.PUT, [:], value)
    case .append(_, let suffix): (.POST, [:], suffix)
    case .delete: (.DELETE, [:], "")
    case .compareAndSet(_, nil, let new): (.PUT, ["If-None-Match": "*"], new)
    case .compareAndSet(_, let expected?, let new): (.PUT, ["If-Match": "\"\(expected)\""], new)
    }
  }

  /// nil where nobody can tell what became of the request.
  private static func output(of answer: WebClient.Answer, to input: KeyValueInput) -> KeyValueOutput? {
    switch (input, answer.status) {
    case (.get, 200): .value(String(decoding: answer.body, as: UTF8.self))
    case (.get, 404): .value(nil)
    case (.compareAndSet, 204): .swapped(true)
    case (.compareAndSet, 412): .swapped(false)
    case (.put, 204), (.append, 204), (.delete, 204): .done
    default: nil
    }
  }

  func judge(pauses: [NodePause], tell: (Text) -> Void) async -> Verdict {
    // What was acknowledged must still be there.
    var caller = ClusterCaller(firstPort: firstPort)
    defer { caller.close() }
    var node = 1
    for key in 1...Self.keys {
      let end = Clock.uptimeMicroseconds + Self.patienceMilliseconds * 1_000
      let name = "\(prefix)\(key)"
      var isRead = false
      // Who gives up its lead just then cannot tell; asked again, somebody can.
      while !isRead, Clock.uptimeMicroseconds < end {
        if case .ok = await carryOut(.get(name), by: 0, through: &caller, at: &node) {
          isRead = true
        } else {
          try? await Task.sleep(for: .milliseconds(20))
        }
      }
      if isRead { continue }
      return .violated(
        Violation(
          .noProgressKeyCannotBeRead,
          seen:
            "All nodes are running and no link has a fault, but a read of \(name) did not complete.",
          subjects: [Subject(.key, name)]))
    }
    do {
      return Linearizability(KeyValueModel()).check(try History(operations.withLock { $0 }))
        .citing(.linearizableService)
    } catch {
      return .undecided(reason: Text(describing: error))
    }
  }
}
