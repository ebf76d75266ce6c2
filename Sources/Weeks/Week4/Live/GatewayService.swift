import Checkers
import Cluster
import HTTPSupport
import LabKit
import NIOHTTP1

/// Week 4's gateway over HTTP, beside the two instances of each service that the course provides.
public final class GatewayService: LiveService {
  public let program = "gateway"
  public let ordinaryNodes = 1
  public let fieldNames = GatewayStatus.fieldNames

  private let ledger = ClientLedger<String, String>()

  public init() {}

  public func examples(port: Int) -> [String] {
    // The gateway's own port, which stays open when another node is killed.
    [
      "curl localhost:\(port + GivenNodes.beside(program).count)/pages/ana", "lab cluster kill 1",
      "lab cluster pause 4",
    ]
  }

  public func role(of fields: [Int]) -> String? { nil }

  /// The breakers: how many instances the gateway leaves alone.
  public func change(from before: [Int], to now: [Int]) -> Text? {
    let resting = fieldNames.firstIndex(of: "resting") ?? 0
    guard before[resting] != now[resting] else { return nil }
    return now[resting] == 0
      ? "is using all instances again"
      : now[resting] == 1 ? "is skipping 1 instance" : "is skipping \(now[resting]) instances"
  }

  public func history(since startMicroseconds: Int) async -> HistorySummary {
    await ledger.summary(since: startMicroseconds, holds: "run lab chaos to check the replies")
  }

  /// A part of a page, as JSON has it: `fresh`, `kept` or `missing`.
  struct Part: Codable {
    let state: String
    let text: String?

    init(_ section: Section) {
      switch section {
      case .fresh(let text): (state, self.text) = ("fresh", text)
      case .kept(let text): (state, self.text) = ("kept", text)
      case .missing: (state, text) = ("missing", nil)
      }
    }
  }

  public func answer(_ request: WebRequest, at node: Int, in cluster: LiveCluster) async -> WebResponse {
    guard request.method == .GET else { return .notAllowed("GET") }
    if request.path == "/status" { return status(of: node, in: cluster) }
    guard request.path.hasPrefix("/pages/"), let user = request.decoded(request.path.dropFirst(7)),
      !user.isEmpty
    else { return .problem(.notFound, "unknown path \(request.path); use /status or /pages/USER") }
    let gateway = cluster.plan.givenKinds.count + 1
    guard node >= gateway else {
      return .redirect(to: gateway, "n\(node) does not serve pages; the gateway is n\(gateway)")
    }
    let open = ledger.begin("page of \(user)", at: node)
    guard let page: Page = await cluster.ask(node, PageRequest(user: user)) else {
      ledger.end(open, .unknown)
      return .problem(.gatewayTimeout, "the gateway did not reply")
    }
    ledger.end(open, .ok("\(page)"))
    return .json(Dictionary(uniqueKeysWithValues: PagePart.allCases.map { ("\($0)", Part(page[$0])) }))
  }
}
