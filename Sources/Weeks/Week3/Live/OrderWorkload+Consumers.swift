import Checkers
import Cluster
import LabKit
import Platform

/// The check of the services that consume the orders' events.
extension OrderWorkload {
  /// Waits until payments and inventory agree with this run's orders. A service that the student has not written is left out.
  func judgeConsumers(
    _ orders: [OrderShop.Placed], through caller: inout ClusterCaller, tell: (Text) -> Void
  ) async -> Verdict {
    for service in ["payments", "inventory"] {
      let expected = orders.filter { !$0.cancelled }.reduce(into: [String: Int]()) { totals, order in
        totals[service == "payments" ? order.user : order.item, default: 0] +=
          service == "payments" ? order.cents : order.quantity
      }
      var patience = Patience(limitMicroseconds: ConsumerBounds.settleMilliseconds * 1_000)
      while let node = try? await ClusterRemote(port: firstPort).currentState().nodes(named: service).first {
        if node.isUnimplemented == true {
          tell("\(service) is not implemented yet, and is not checked")
          break
        }
        let totals: [String: Int] =
          await read(node.id, "/api/\(service)", attempts: 1, through: &caller) ?? [:]
        let wrong = expected.keys.filter { totals[$0] != expected[$0] }.sorted()
        guard let name = wrong.first else { break }
        let distance = wrong.reduce(0.0) { $0 + abs(Double(totals[$1] ?? 0) - Double(expected[$1] ?? 0)) }
        if patience.isOver(progress: -Int(min(distance, 1e15)), at: Clock.uptimeMicroseconds) {
          return .violated(
            Violation(
              .everyEventIsCountedExactlyOnce,
              seen:
                "The orders add up to \(expected[name] ?? 0) for \(name), but \(service) reports \(totals[name] ?? 0).",
              subjects: [Subject(.key, name)], nodes: [NodeID(node.id)]))
        }
        try? await Task.sleep(for: .milliseconds(200))
      }
    }
    return .holds
  }
}
