import Checkers

/// Whether the totals of a consumer are what its events come to, each counted once, however often and in whichever order they
/// were delivered (Helland, "Life beyond Distributed Transactions", CIDR 2007, section 4).
public struct CountedEvents: Sendable {
  /// An order, by all the events that tell of it.
  public struct Order: Sendable {
    public var id: String
    /// The total that it counts for, and by how much.
    public var name: String
    public var amount: Int
    /// Whether it was taken back, so that it counts for nothing.
    public var isOver: Bool

    public init(id: String, name: String, amount: Int, isOver: Bool) {
      self.id = id
      self.name = name
      self.amount = amount
      self.isOver = isOver
    }
  }

  public init() {}

  public func check(_ orders: [Order], totals: [String: Int]) -> Verdict {
    var expected: [String: Int] = [:]
    for order in orders { expected[order.name, default: 0] += order.isOver ? 0 : order.amount }
    for name in Set(expected.keys).union(totals.keys).sorted() {
      let (total, right) = (totals[name] ?? 0, expected[name] ?? 0)
      guard total != right else { continue }
      // A total may be any number that a service sends.
      let difference = total &- right
      let suspects = orders.filter { $0.name == name && $0.amount.magnitude == difference.magnitude }
      return .violated(
        Violation(
          .everyEventIsCountedExactlyOnce,
          seen: "The total of \(name) is \(total), but the events add up to \(right)."
            + guess(difference, suspects),
          subjects: suspects.prefix(3).map { Subject(.order, $0.id) } + [Subject(.key, name)]))
    }
    return .holds
  }

  /// The single mistakes that would give this difference. The totals cannot tell orders of the same amount apart.
  private func guess(_ difference: Int, _ suspects: [Order]) -> Text {
    let guesses = [false, true].compactMap { isOver -> Text? in
      let alike = suspects.filter { $0.isOver == isOver }
      guard let first = alike.first else { return nil }
      let list = alike.prefix(4).map(\.id).joined(separator: ", ") + (alike.count > 4 ? ", …" : "")
      let ids: Text = alike.count > 1 ? "one of \(list)" : Text(verbatim: list)
      return switch ((difference > 0) == (first.amount > 0), isOver) {
      case (true, false): " Check whether \(ids) was counted twice."
      case (false, false): " Check whether \(ids) was skipped."
      case (true, true): " Check whether \(ids) was not reversed, or was counted again after its reversal."
      case (false, true): " Check whether \(ids) was reversed twice."
      }
    }
    return guesses.joined(by: "")
  }
}
