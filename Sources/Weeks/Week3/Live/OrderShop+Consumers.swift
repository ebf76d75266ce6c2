import Cluster
import HTTPSupport
import LabKit
import NIOHTTP1

/// The routes that follow an order to its payment and its stock.
extension OrderShop {
  /// A transfer, as JSON has it.
  private struct Payment: Encodable {
    let id: String
    let order: String
    let user: String
    let cents: Int
  }

  /// The service that answers each route under `/api`.
  static let consumerRoutes: [String: String] = [
    "payments": "payments", "inventory": "inventory", "transfers": "provider",
  ]

  func books(of service: String, _ request: WebRequest, at node: Int, in cluster: LiveCluster) async
    -> WebResponse
  {
    guard request.method == .GET else { return .notAllowed("GET") }
    let owner = cluster.plan.node(running: service) ?? node
    guard owner == node else { return elsewhere(owner, service) }
    let response: WebResponse?
    if service == "provider" {
      let reply: TransfersReply? = await cluster.ask(node, TransfersRequest())
      response = reply.map {
        .json(
          $0.transfers.map { Payment(id: $0.id, order: $0.order, user: $0.user.fromWord, cents: $0.cents) })
      }
    } else {
      let reply: TotalsReply? = await cluster.ask(node, TotalsRequest())
      response = reply.map {
        .json(Dictionary($0.totals.map { ($0.key.fromWord, $0.value) }) { first, _ in first })
      }
    }
    return response ?? .problem(.gatewayTimeout, "n\(node) did not respond", retry: true)
  }
}
