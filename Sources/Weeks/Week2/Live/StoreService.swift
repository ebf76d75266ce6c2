import Checkers
import Cluster
import Foundation
import HTTPSupport
import LabKit
import NIOHTTP1
import Synchronization

/// Week 2's store over HTTP: `/status`, and `/kv/KEY` with quorums and contexts.
public final class StoreService: LiveService {
  /// What a client asked for.
  enum Input: Sendable {
    case get(String, quorum: Quorum, node: Int)
    /// The context is that of an earlier read of the same key, by its number.
    case put(String, StoreVersion, context: Int?, quorum: Quorum)
  }

  enum Output: Sendable {
    case found([StoreVersion])
    case stored
  }

  /// R and W where a request does not say how many: a majority.
  static let ordinaryQuorum = StoreBounds.replicas / 2 + 1

  static let contextHeader = "X-Lab-Context"
  /// Connections have no names. A client that gives itself a number has its writes counted as its own: a store may name
  /// versions by who wrote them, and then one client's write stands for its earlier ones.
  static let clientHeader = "X-Lab-Client"
  /// Those who give themselves none are counted from 1.
  private static let firstNamedClient = 1_000_000

  public let program = "store"
  public let ordinaryNodes = 5
  public let pageOperations = ["get", "put", "delete"]
  public let fieldNames = StoreStatus.fieldNames

  private let ledger = ClientLedger<Input, Output>(
    // Judging takes the square of their number.
    mostOperations: 4_000, judge: StoreService.judge, describe: StoreService.describe)
  /// The last write of each client.
  private let writes = Mutex<[Int: Int]>([:])

  public init() {}

  public func examples(port: Int) -> [String] {
    [
      "curl -X PUT 'localhost:\(port)/kv/x?w=2' -d hello", "curl -i 'localhost:\(port + 2)/kv/x?r=2'",
      "lab cluster partition \"1,2|3,4,5\"", "lab cluster heal",
    ]
  }

  public func role(of fields: [Int]) -> String? { nil }
  public func change(from before: [Int], to now: [Int]) -> Text? { nil }

  // MARK: Requests

  public func answer(_ request: WebRequest, at node: Int, in cluster: LiveCluster) async -> WebResponse {
    if request.path == "/status" {
      return request.method == .GET ? status(of: node, in: cluster) : .notAllowed("GET")
    }
    guard request.path.hasPrefix("/kv/"), let key = request.decoded(request.path.dropFirst(4)), !key.isEmpty
    else { return .problem(.notFound, "unknown path \(request.path): use /status or /kv/KEY") }
    switch request.method {
    case .GET:
      guard let quorum = Self.quorum(request, "r") else { return Self.quorumProblem("r") }
      return await get(key, quorum, at: node, in: cluster)
    case .PUT, .DELETE:
      guard let quorum = Self.quorum(request, "w") else { return Self.quorumProblem("w") }
      guard let value = String(validating: request.body, as: UTF8.self) else {
        return .problem(.badRequest, "the value must be UTF-8 text")
      }
      let passed = request.headers[Self.contextHeader].first
      guard let context = Self.context(passed), isRead(context.read, of: key) else {
        return .problem(
          .badRequest,
          "invalid \(Self.contextHeader) header: copy it unchanged from the response to a GET of the same key"
        )
      }
      let client = request.headers[Self.clientHeader].first.flatMap { UInt16($0) }
      return await put(
        key, request.method == .PUT ? value : nil, context, quorum, by: client.map(Int.init), at: node,
        in: cluster)
    default: return .notAllowed("GET, PUT, DELETE")
    }
  }

  private func get(_ key: String, _ quorum: Quorum, at node: Int, in cluster: LiveCluster) async
    -> WebResponse
  {
    let open = ledger.begin(.get(key, quorum: quorum, node: node), at: node)
    let reply: StoreReply? = await cluster.ask(node, StoreRequest.get(key, quorum))
    guard case .found(let versions, let context) = reply else {
      ledger.end(open, .failed)
      return .problem(
        .serviceUnavailable, "too few replicas replied to n\(node): retry, or lower the read quorum with ?r=1"
      )
    }
    ledger.end(open, .ok(.found(versions)))
    var response: WebResponse
    let values = versions.compactMap(\.value)
    switch values.count {
    case 0: response = .problem(.notFound, "there is no such key")
    case 1: response = .text(values[0])
    default:
      response = .json(["siblings": values], .multipleChoices)
    }
    let bytes = Data(context.wireBytes).base64EncodedString()
    response.headers.add(name: Self.contextHeader, value: "\(open.number ?? 0).\(bytes)")
    return response
  }

  private func put(
    _ key: String, _ value: String?, _ context: (read: Int?, content: CausalContext), _ quorum: Quorum,
    by name: Int?, at node: Int, in cluster: LiveCluster
  ) async -> WebResponse {
    let client = ledger.takeClient()
    let writer = name.map { Self.firstNamedClient + $0 } ?? client
    let number = writes.withLock { writes in
      writes[writer, default: 0] += 1
      return writes[writer, default: 0]
    }
    let version = StoreVersion(WriteID(client: writer, number: number), value)
    let open = ledger.begin(.put(key, version, context: context.read, quorum: quorum), at: node, by: client)
    let reply: StoreReply? = await cluster.ask(node, StoreRequest.put(key, version, context.content, quorum))
    switch reply {
    case .stored:
      ledger.end(open, .ok(.stored))
      return .done
    case .failed:
      ledger.end(open, .failed)
      return .problem(
        .serviceUnavailable, "too few replicas are reachable: the write failed and will never take effect")
    default:
      ledger.end(open, .unknown)
      return .problem(
        .gatewayTimeout, "too few replicas replied: the write may or may not take effect, now or later")
    }
  }

  private static func quorum(_ request: WebRequest, _ name: String) -> Quorum? {
    let count = request.query[name].map { Int($0) } ?? ordinaryQuorum
    guard let count, (1...StoreBounds.replicas).contains(count) else { return nil }
    switch request.query["quorum"] {
    case nil, "strict": return .strict(count)
    case "sloppy": return .sloppy(count)
    case "linearizable": return .linearizable
    default: return nil
    }
  }

  private static func quorumProblem(_ name: String) -> WebResponse {
    .problem(
      .badRequest,
      """
      ?\(name)= must be a number of replicas from 1 to \(StoreBounds.replicas), and &quorum= must be \
      strict, sloppy or linearizable
      """
    )
  }

  /// That of a client that has read nothing, if none is passed; nil if it is no context.
  private static func context(_ header: String?) -> (read: Int?, content: CausalContext)? {
    guard let header else { return (nil, .none) }
    let parts = header.split(separator: ".", maxSplits: 1, omittingEmptySubsequences: false)
    guard parts.count == 2, let read = Int(parts[0]), let data = Data(base64Encoded: String(parts[1])),
      let content = try? CausalContext(wireBytes: [UInt8](data))
    else { return nil }
    return (read, content)
  }

  /// Whether a context's number is that of a read of the key: what was seen of another, or of another cluster, says nothing
  /// of it.
  private func isRead(_ number: Int?, of key: String) -> Bool {
    // A history that is full gives its reads no number.
    guard let number, number != 0 else { return true }
    if case .get(key, _, _)? = ledger.input(of: number) { return true }
    return false
  }

  // MARK: What clients saw

  public func history(since startMicroseconds: Int) async -> HistorySummary {
    await ledger.summary(since: startMicroseconds, holds: "no acknowledged write has been lost so far")
  }

  /// The promise of stage 2D; that of 2C, as long as the store has never returned siblings.
  private static func judge(_ history: History<Input, Output>) -> Verdict {
    var keys: [String: VersionHistory] = [:]
    var reads: [Int: Int] = [:]
    var keepsSiblings = false
    // Where somebody asks for one copy, as in stage 2G, a write takes the place of what nobody had read: another promise.
    var others: Set<String> = []
    for operation in history.operations {
      if case .put(let key, _, _, .linearizable) = operation.input { others.insert(key) }
      guard case .get(let key, let quorum, let node) = operation.input,
        case .found(let versions) = operation.output, let end = operation.return
      else { continue }
      reads[operation.id] = keys[key]?.reads.count ?? 0
      keepsSiblings = keepsSiblings || versions.count > 1
      keys[key, default: VersionHistory(key: key)].reads.append(
        VersionHistory.Read(
          client: operation.client, node: NodeID(node), quorum: overlap(quorum),
          callMicroseconds: operation.call,
          returnMicroseconds: end,
          found: versions.map { VersionHistory.Version(name: "\($0.write)", value: $0.value) }))
    }
    for operation in history.operations {
      guard case .put(let key, let version, let context, let quorum) = operation.input else { continue }
      var write = VersionHistory.Write(
        name: "\(version.write)", value: version.value, client: version.write.client,
        context: context.flatMap { reads[$0] },
        quorum: overlap(quorum), callMicroseconds: operation.call)
      if operation.output != nil { write.acknowledgedMicroseconds = operation.return }
      if case .failed = operation.outcome { write.hasFailed = true }
      keys[key, default: VersionHistory(key: key)].writes.append(write)
    }
    let checker = VersionedStore(keepsSiblings ? .siblings : .lastWriterWins, replicas: StoreBounds.replicas)
    for history in keys.values where !others.contains(history.key) {
      if case .violated(let violation) = checker.check(history) { return .violated(violation) }
    }
    return .holds
  }

  /// How many of the key's own replicas are sure to have answered.
  private static func overlap(_ quorum: Quorum) -> Int {
    if case .sloppy = quorum { 0 } else { quorum.count }
  }

  private static func describe(_ input: Input, _ output: Output?) -> (request: Text, answer: Text) {
    let request: Text =
      switch input {
      case .get(let key, let quorum, _): "get(\"\(key)\"), R = \(quorum.count)"
      case .put(let key, let version, _, let quorum):
        "put(\"\(key)\", \(shown(version.value) ?? "nothing")), W = \(quorum.count)"
      }
    let answer: Text =
      switch output {
      case .found(let versions):
        versions.isEmpty
          ? "nothing" : versions.map { shown($0.value) ?? "deleted" }.joined(by: ", ")
      case .stored: "stored"
      case nil: "no answer"
      }
    return (request, answer)
  }

  private static func shown(_ value: String?) -> Text? { value.map { "\"\($0)\"" } }
}
