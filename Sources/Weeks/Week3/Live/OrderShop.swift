import Checkers
import Cluster
import Foundation
import HTTPSupport
import Kafka
import LabKit
import NIOHTTP1

/// Week 3's order, payment and inventory services over HTTP, beside the nodes that the course provides.
public final class OrderShop: LiveService {
  static let (log, catalogue, service) = (NodeID.log.number, NodeID.catalogue.number, 3)

  public let program = "orders"
  public let companions = ["payments", "inventory"]
  /// The catalogue is the service that an order calls and waits for.
  public let substitutes = ["user": "catalogue"]
  public let makeKafkaLog: (@Sendable (LiveCluster) -> any KafkaLog)? = { cluster in
    ShopLog { await cluster.ask(OrderShop.log, $0) }
  }
  public let ordinaryNodes = 1
  public let fieldNames = OrderStatus.fieldNames

  private let ledger = ClientLedger<String, String>()

  public init() {}

  public func examples(port: Int) -> [String] {
    let orders = "localhost:\(port + Self.service - 1)"
    return [
      "curl -X PUT \(orders)/api/orders/550e8400-e29b-41d4-a716-446655440000 \\",
      "     -d '{\"user\": \"ana\", \"item\": \"book\", \"quantity\": 2}'", "curl \(orders)/api/orders",
      "curl -L \(orders)/api/payments", "curl -L \(orders)/api/inventory", "lab cluster kill provider",
      "lab cluster restart provider",
    ]
  }

  public func fieldNames(ofGiven kind: String) -> [String] {
    kind == "log" ? LogStatus.fieldNames : companions.contains(kind) ? ConsumerStatus.fieldNames : []
  }

  public func role(of fields: [Int]) -> String? { nil }
  public func change(from before: [Int], to now: [Int]) -> Text? { nil }

  public func history(since startMicroseconds: Int) async -> HistorySummary {
    await ledger.summary(since: startMicroseconds, holds: "use lab chaos to check the orders")
  }

  // MARK: Requests

  /// What somebody wants to buy, as JSON has it.
  struct Wish: Codable {
    let user: String
    let item: String
    let quantity: Int
  }

  /// An order, as JSON has it.
  struct Placed: Codable {
    let id: String
    let user: String
    let key: String
    let item: String
    let quantity: Int
    let cents: Int
    let cancelled: Bool
  }

  struct Record: Codable {
    let offset: Int
    let key: String
    let value: String
  }

  public func answer(_ request: WebRequest, at node: Int, in cluster: LiveCluster) async -> WebResponse {
    let words = request.path.split(separator: "/").compactMap { request.decoded($0) }
    switch words.first {
    case "status" where words.count == 1:
      return request.method == .GET ? status(of: node, in: cluster) : .notAllowed("GET")
    case "topics" where words.count == 3:
      guard node == Self.log else { return elsewhere(Self.log, "the log") }
      return await records(of: words[1], words[2], from: request.query["from"], in: cluster)
    case "prices" where words.count == 2:
      guard node == Self.catalogue else { return elsewhere(Self.catalogue, "the catalogue") }
      let reply: PriceReply? = await cluster.ask(node, PriceRequest(item: words[1].asWord))
      return reply.map { .json(["cents": $0.cents]) } ?? silence(node)
    case "api" where words.count > 1 && words[1] == "orders":
      guard cluster.plan.service(of: node) == program else {
        return elsewhere(Self.service, "the order service")
      }
      return await orders(request, words.dropFirst(2).first, at: node, in: cluster)
    default:
      if words.count == 2, words[0] == "api", let service = Self.consumerRoutes[words[1]] {
        return await books(of: service, request, at: node, in: cluster)
      }
      return .problem(
        .notFound,
        """
        unknown path \(request.path): use /status, /api/orders, /api/payments, /api/transfers, \
        /api/inventory, /topics/orders/0 or /prices/book
        """)
    }
  }

  func elsewhere(_ node: Int, _ name: String) -> WebResponse {
    .redirect(to: node, "\(name) runs on n\(node)")
  }

  private func silence(_ node: Int) -> WebResponse {
    .problem(.gatewayTimeout, "n\(node) did not respond: retry with the same idempotency key")
  }

  private func orders(
    _ request: WebRequest, _ name: String?, at node: Int, in cluster: LiveCluster
  ) async -> WebResponse {
    switch (request.method, name) {
    case (.GET, nil):
      guard case .orders(let orders)? = await cluster.ask(node, OrderRequest.orders) as OrderReply? else {
        return silence(node)
      }
      return .json(
        orders.map {
          Placed(
            id: $0.id, user: $0.user.fromWord, key: $0.key, item: $0.order.item.fromWord,
            quantity: $0.order.quantity,
            cents: $0.cents,
            cancelled: $0.isCancelled)
        })
    case (.PUT, let name?):
      guard let wish = try? JSONDecoder().decode(Wish.self, from: Data(request.body)) else {
        return .problem(.badRequest, #"the body must be like {"user": "ana", "item": "book", "quantity": 2}"#)
      }
      guard ShopEvent.quantities.contains(wish.quantity), !wish.item.isEmpty else {
        return .problem(
          .badRequest, "an order needs an item, and a quantity from 1 to \(ShopEvent.quantities.upperBound)")
      }
      let key = request.headers["Idempotency-Key"].first ?? name
      return await place(wish, key, at: node, in: cluster)
    case (.DELETE, let id?):
      let open = ledger.begin("cancel \(id)", at: node)
      let reply: OrderReply? = await cluster.ask(node, OrderRequest.cancel(id: id))
      ledger.end(open, reply == nil ? .unknown : .ok(reply == .cancelled ? "cancelled" : "no such order"))
      return reply == nil
        ? silence(node) : reply == .cancelled ? .done : .problem(.notFound, "order \(id) does not exist")
    default: return .notAllowed("GET to list orders, PUT with an idempotency key, DELETE with an order id")
    }
  }

  private func place(_ wish: Wish, _ key: String, at node: Int, in cluster: LiveCluster) async -> WebResponse
  {
    let open = ledger.begin("\(wish.quantity) \(wish.item) for \(wish.user), key \(key)", at: node)
    let order = Order(item: wish.item.asWord, quantity: wish.quantity)
    let reply: OrderReply? = await cluster.ask(
      node, OrderRequest.place(user: wish.user.asWord, key: key, order))
    switch reply {
    case .placed(let id, let cents):
      ledger.end(open, .ok("\(id), \(cents) cents"))
      return .json(
        Placed(
          id: id, user: wish.user, key: key, item: wish.item, quantity: wish.quantity, cents: cents,
          cancelled: false),
        .created)
    case .conflict:
      ledger.end(open, .ok("conflict"))
      return .problem(
        .conflict, "\(wish.user) already used the key \(key) for a different order: use a new key")
    default:
      ledger.end(open, .unknown)
      return silence(node)
    }
  }

  private func records(
    of topic: String, _ number: String, from offset: String?, in cluster: LiveCluster
  ) async -> WebResponse {
    guard let number = Int(number), (0..<LogBounds.partitions).contains(number),
      let offset = Int(offset ?? "0")
    else {
      return .problem(
        .badRequest, "the partition must be 0 to \(LogBounds.partitions - 1), and ?from= must be an offset")
    }
    let request = LogRequest.poll(Partition(topic, number), from: offset, limit: 1_000)
    guard case .records(let records, _)? = await cluster.ask(Self.log, request) as LogReply? else {
      return silence(Self.log)
    }
    return .json(records.map { Record(offset: $0.offset, key: $0.key, value: $0.value) })
  }
}
