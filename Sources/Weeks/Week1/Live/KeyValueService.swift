import Checkers
import Cluster
import HTTPSupport
import LabKit
import Synchronization

/// Week 1's key-value service over HTTP: `/status`, and `/kv/KEY`.
public final class KeyValueService: LiveService {
  public let program = "key-value"
  public let ordinaryNodes = 5
  public let pageOperations = ["get", "put", "append", "delete"]
  public let writeConfirmation: Text = "done. A majority has persisted the write."
  public let fieldNames = RaftStatus.fieldNames

  private let ledger = ClientLedger<KeyValueInput, KeyValueOutput> { history in
    Linearizability(KeyValueModel()).check(history, budget: 5_000_000)
  } describe: { input, output in
    let model = KeyValueModel()
    let answer: Text =
      switch output {
      case .value(let value): model.describe(state: value)
      case .done: "done"
      case .swapped(let swapped): swapped ? "done" : "the key had a different value"
      case nil: "no reply"
      }
    return (model.describe(input), answer)
  }
  /// Sessions of an earlier cluster are none of this one's.
  private let firstSession = UInt64.random(in: 1...UInt64(UInt32.max)) << 20
  /// The last sequence number of each client's session.
  private let sequences = Mutex<[Int: Int]>([:])

  public init() {}

  public func examples(port: Int) -> [String] {
    [
      "curl localhost:\(port)/status", "curl -L -X PUT localhost:\(port)/kv/x -d hello",
      "curl -L localhost:\(port + 2)/kv/x", "lab cluster partition \"1,2|3,4,5\"", "lab cluster heal",
    ]
  }

  // MARK: Claims

  public func role(of fields: [Int]) -> String? {
    RaftStatus.Role(rawValue: fields[RaftStatus.Field.role.rawValue]).map { "\($0)" }
  }

  public func change(from before: [Int], to now: [Int]) -> Text? {
    let (role, term) = (RaftStatus.Field.role.rawValue, RaftStatus.Field.term.rawValue)
    guard before[role] != now[role] else { return nil }
    switch RaftStatus.Role(rawValue: now[role]) {
    case .leader: return "becomes leader of term \(now[term])"
    case .candidate: return "starts an election in term \(now[term])"
    case .follower where before[role] == RaftStatus.Role.leader.rawValue:
      return "steps down in term \(now[term])"
    case .follower, nil: return nil
    }
  }

  /// In the order in which people read it.
  private func status(of node: Int, in cluster: LiveCluster) -> WebResponse {
    let fields = cluster.nodes[node - 1].state.fields
    func field(_ field: RaftStatus.Field) -> Int { fields[field.rawValue] }
    let leader = field(.leader) == 0 ? "null" : "\(field(.leader))"
    return WebResponse(
      .ok, "application/json",
      Array(
        """
        {"node_id":\(node),"state":"\(role(of: fields) ?? "unknown")","term":\(field(.term)),\
        "cluster_size":\(cluster.nodes.count),"leader":\(leader),"commit_index":\(field(.commitIndex)),\
        "last_index":\(field(.lastIndex)),"snapshot_index":\(field(.snapshotIndex))}

        """.utf8))
  }

  // MARK: Requests

  public func answer(_ request: WebRequest, at node: Int, in cluster: LiveCluster) async -> WebResponse {
    if request.path == "/status" {
      return request.method == .GET ? status(of: node, in: cluster) : .notAllowed("GET")
    }
    guard request.path.hasPrefix("/kv/"), let key = request.decoded(request.path.dropFirst(4)), !key.isEmpty
    else { return .problem(.notFound, "unknown path \(request.path): use /status or /kv/KEY") }
    let operation: KeyValueOperation
    switch request.method {
    case .GET: operation = .get(key)
    case .DELETE: operation = .delete(key)
    case .PUT, .POST:
      guard let value = String(validating: request.body, as: UTF8.self) else {
        return .problem(.badRequest, "the value must be UTF-8 text")
      }
      if request.method == .POST {
        operation = .append(key, value)
      } else if request.headers["If-None-Match"].first == "*" {
        operation = .compareAndSet(key, expected: nil, new: value)
      } else if let expected = request.headers["If-Match"].first {
        operation = .compareAndSet(key, expected: expected.withoutQuotes, new: value)
      } else {
        operation = .put(key, value)
      }
    default: return .notAllowed("GET, PUT, POST, DELETE")
    }
    return await carryOut(operation, at: node, in: cluster)
  }

  private func carryOut(
    _ operation: KeyValueOperation, at node: Int, in cluster: LiveCluster
  ) async -> WebResponse {
    let open = ledger.begin(operation.input, at: node)
    let sequence = sequences.withLock { sequences in
      sequences[open.client, default: 0] += 1
      return sequences[open.client, default: 0]
    }
    let request = KeyValueRequest(
      session: firstSession + UInt64(open.client), sequence: sequence, operation: operation)
    let reply: KeyValueReply? = await cluster.ask(node, request)
    if let output = reply?.output(of: operation.input) {
      ledger.end(open, .ok(output))
      return Self.response(to: output)
    }
    switch reply {
    case .notLeader(let hint):
      // It was not taken in: its number is free again.
      sequences.withLock { $0[open.client] = sequence - 1 }
      ledger.end(open, .failed)
      guard let hint, cluster.node(numbered: hint.number) != nil, hint.number != node else {
        return .problem(
          .serviceUnavailable, "n\(node) is not the leader and knows of no leader: try again", retry: true)
      }
      return .redirect(to: hint.number, "n\(node) is not the leader: try n\(hint.number)")
    case .unknown, .stale, nil:
      ledger.end(open, .unknown)
      return .problem(
        .gatewayTimeout,
        "n\(node) received the request but did not report the outcome: it may or may not take effect")
    case .value, .done, .swapped:
      ledger.end(open, .unknown)
      return .problem(.badGateway, "n\(node) sent the wrong type of reply for this request")
    }
  }

  private static func response(to output: KeyValueOutput) -> WebResponse {
    switch output {
    case .value(let value?): .text(value)
    case .value(nil): .problem(.notFound, "there is no such key")
    case .done, .swapped(true): .done
    case .swapped(false): .problem(.preconditionFailed, "the key does not have the expected value")
    }
  }

  public func history(since startMicroseconds: Int) async -> HistorySummary {
    await ledger.summary(since: startMicroseconds, holds: "linearizable so far")
  }
}

extension String {
  /// An entity tag's text.
  fileprivate var withoutQuotes: String {
    count >= 2 && hasPrefix("\"") && hasSuffix("\"") ? String(dropFirst().dropLast()) : self
  }
}
