import Checkers

/// Whether users paid for what they ordered, once an order, and were paid back for what was taken back: by the transfers that
/// were made outside, where nothing is undone by forgetting it.
public struct OrderPayments: Sendable {
  public struct Order: Sendable {
    public var id: String
    public var user: String
    public var cents: Int
    /// Whether it was taken back, so that it costs nothing in the end.
    public var isOver: Bool

    public init(id: String, user: String, cents: Int, isOver: Bool) {
      self.id = id
      self.user = user
      self.cents = cents
      self.isOver = isOver
    }
  }

  public struct Transfer: Sendable {
    public var id: String
    public var order: String
    public var user: String
    /// Paid back, if it is below 0.
    public var cents: Int

    public init(id: String, order: String, user: String, cents: Int) {
      self.id = id
      self.order = order
      self.user = user
      self.cents = cents
    }
  }

  public init() {}

  /// Judges transfers in the order in which they were made.
  ///
  /// - Parameter isComplete: whether all that is to be made has been; else only what is wrong for good is found.
  public func check(_ orders: [Order], _ transfers: [Transfer], isComplete: Bool) -> Verdict {
    var byID: [String: Order] = [:]
    for order in orders { byID[order.id] = order }
    var paid: [String: Int] = [:]
    var charged: Set<String> = []
    for transfer in transfers {
      guard let order = byID[transfer.order] else {
        return .violated(
          Violation(
            .everyTransferMatchesAnOrder,
            seen: "Transfer \"\(transfer.id)\" is for order \(transfer.order), which does not exist.",
            subjects: [Subject(.order, transfer.order), Subject(.request, transfer.id)]))
      }
      // A service may ask for any number: what has no opposite must not trap.
      guard order.user == transfer.user, transfer.cents.magnitude == order.cents.magnitude else {
        return .violated(
          Violation(
            .everyTransferMatchesAnOrder,
            seen: """
              Order \(order.id) of \(order.user) costs \(order.cents) cents, but transfer \"\(transfer.id)\" \
              moves \(transfer.cents) cents for \(transfer.user).
              """,
            subjects: [Subject(.order, order.id), Subject(.request, transfer.id)]))
      }
      paid[order.id, default: 0] += transfer.cents
      var made: String {
        transfers.filter { $0.order == order.id }.map { "\"\($0.id)\" \($0.cents)" }.joined(separator: ", ")
      }
      guard transfer.cents < 0 || charged.insert(order.id).inserted else {
        return .violated(
          Violation(
            .oneChargePerOrder,
            seen:
              "\(order.user) was charged twice for order \(order.id) (\(order.cents) cents). Transfers: \(made).",
            subjects: [Subject(.order, order.id), Subject(.request, transfer.id)]))
      }
      guard paid[order.id] != -order.cents else {
        return .violated(
          Violation(
            .refundFollowsItsCharge,
            seen: """
              \(order.user) was refunded \(order.cents) cents for order \(order.id) without a matching charge. \
              Transfers: \(made).
              """,
            subjects: [Subject(.order, order.id), Subject(.request, transfer.id)]))
      }
      guard transfer.cents > 0 || order.isOver else {
        return .violated(
          Violation(
            .onlyClosedOrdersAreRefunded,
            seen: """
              \(order.user) was refunded for order \(order.id), which was neither cancelled nor returned. \
              Transfers: \(made).
              """,
            subjects: [Subject(.order, order.id), Subject(.request, transfer.id)]))
      }
    }
    guard isComplete else { return .holds }
    for order in orders where paid[order.id] ?? 0 != (order.isOver ? 0 : order.cents) {
      return .violated(
        Violation(
          .everyOrderIsChargedOrRefunded,
          seen: order.isOver
            ? """
            Order \(order.id) was cancelled or returned, but \(order.user) was never refunded its \
            \(order.cents) cents.
            """
            : "\(order.user) was never charged for order \(order.id) (\(order.cents) cents).",
          subjects: [Subject(.order, order.id)]))
    }
    return .holds
  }
}
