import Checkers
import Cluster
import HTTPSupport
@_spi(Checker) import LabKit
import Languages
import Localization
import Platform
@_spi(Checker) import Runner
import Synchronization

/// A project's nodes over HTTP: `POST /request` takes a request as JSON, and returns the reply.
package struct ProjectService: LiveService {
  package let program: String = ProjectManifest.liveProgram
  package let fieldNames: [String] = []
  package let ordinaryNodes: Int
  /// Requests that the workload chose.
  private let samples: [(node: Int, json: String)]
  private let ledger: ClientLedger<String, String> = ClientLedger()

  /// Creates the service of a built program, with the size of its first scenario unless `nodes` is given.
  package init(program: String, nodes: Int?) throws {
    let runner = SuiteRunner(program: program, baseSeed: 1)
    let plan = try ProjectDefinition(askingProgramOf: runner).scenarios[0]
    ordinaryNodes = nodes ?? plan.nodes[0]
    let found = Mutex<[(node: Int, json: String)]>([])
    let sampling = Scenario(
      "", "", points: 0, program: ProjectManifest.program, clusterSizes: [ordinaryNodes]
    ) { trial in
      for number in 1...20 {
        let turn = ProjectTurn(
          scenario: plan.name, client: 1, number: number, node: (number - 1) % trial.nodeCount + 1,
          seed: number, isFinal: false)
        let chosen: ProjectCall? = try trial.ask(.nextRequest, turn)
        guard let call = chosen, trial.nodes.contains(call.node) else { continue }
        let json: String = try trial.ask(.json, call.body.bytes)
        found.withLock { $0.append((call.node, json)) }
      }
    }
    // A workload that fails costs only the examples.
    _ = runner.run(sampling, seeds: 1)
    var kinds: Set<Substring> = []
    samples = Array(
      found.withLock { $0 }.filter { kinds.insert($0.json.prefix { $0 != ":" }).inserted }.prefix(4))
  }

  package func examples(port: Int) -> [String] {
    samples.map {
      ["curl", "localhost:\(port + $0.node - 1)/request", "-d", $0.json.asShellWord].joined(separator: " ")
    }
  }

  package func role(of fields: [Int]) -> String? { nil }

  package func change(from before: [Int], to now: [Int]) -> Text? { nil }

  package func answer(_ request: WebRequest, at node: Int, in cluster: LiveCluster) async -> WebResponse {
    if request.path == "/status" {
      return request.method == .GET ? status(of: node, in: cluster) : .notAllowed("GET")
    }
    guard request.path == "/request" else {
      return .problem(.notFound, "the routes are /request and /status")
    }
    guard request.method == .POST else { return .notAllowed("POST") }
    let operation = ledger.begin(String(decoding: request.body.prefix(200), as: UTF8.self), at: node)
    guard let reply: DescribedBody = await cluster.ask(node, DescribedBody(bytes: request.body, text: ""))
    else {
      ledger.end(operation, .unknown)
      return .problem(.gatewayTimeout, "n\(node) did not reply. The request may still take effect")
    }
    guard !reply.bytes.isEmpty else {
      ledger.end(operation, .failed)
      let example = samples.first.map { " such as \($0.json)" } ?? ""
      return .problem(.badRequest, "the body is not a request\(example): \(reply.text)")
    }
    ledger.end(operation, .ok(String(decoding: reply.bytes.prefix(200), as: UTF8.self)))
    return WebResponse(.ok, "application/json", reply.bytes + [UInt8(ascii: "\n")])
  }

  package func history(since startMicroseconds: Int) async -> HistorySummary {
    await ledger.summary(since: startMicroseconds, holds: "Not checked in a live cluster")
  }
}
