import Checkers
import LabKit
import Runner
import Workloads

/// Checks the kinds of response that the back proxy sends to the front proxy, on any links.
struct ProxyResponses: Checker {
  let defaultNodes: [Int] = [ProxyClients.back, ProxyClients.front]
  /// When the calls arrived that the back proxy may still shed.
  private var arrivals: [Int] = []

  mutating func see(_ event: TraceEvent) throws(Violation) {
    let front = ProxyClients.front
    let back = ProxyClients.back
    let time = event.microseconds
    switch event.kind {
    case .received(let message) where message.from == front && message.to == back:
      arrivals = recentArrivals(at: time) + [time]
    case .sent(let message, _) where message.from == back && message.to == front:
      switch message.kind {
      case "busy":
        arrivals = recentArrivals(at: time)
        guard arrivals.popLast() == nil else { return }
        throw violation(
          .acceptedCallNotShed,
          """
          n\(back) responded `.busy` at \(time / 1_000) ms, when no new call had arrived. So it shed a call that \
          it had accepted, and n\(front) may repeat a call that the service has already executed.
          """)
      case "failure":
        throw violation(
          .noRetryAmplification.headed("A proxy that cannot retry reports giving up"),
          """
          n\(back) responded `.failure` at \(time / 1_000) ms, so n\(front) may retry too. A proxy that cannot \
          retry a call must respond that it has given up.
          """)
      default: return
      }
    default: return
    }
  }

  private func recentArrivals(at time: Int) -> [Int] { arrivals.filter { time - $0 <= ProxyCallState.tick } }
}
