import Checkers
import LabKit
import Runner

/// Checks the kinds of response that the back proxy sends to the front proxy, on any links.
struct ProxyResponses {
  private var node: Int = 0
  /// When the calls arrived that the back proxy may still shed.
  private var arrivals: [Int] = []

  mutating func see(_ record: TraceRecord, at time: Int) throws(Violation) {
    let (front, back) = (ProxyClients.front, ProxyClients.back)
    switch record {
    case .delivered(let node, let sender, _, _):
      self.node = node
      if node == back, sender == front { arrivals = recentArrivals(at: time) + [time] }
    case .timerFired(let node, _), .requested(let node, _, _), .continued(let node): self.node = node
    case .sent(front, let kind, _) where node == back:
      switch TraceMessage.kind(in: kind) {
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
    case .started, .sent, .timerSet, .timerCancelled, .persisted, .replied, .output, .status, .log, .crashed,
      .paused, .resumed, .lost, .faultChanged, .weighed, .diskWeighed, .source:
      return
    }
  }

  private func recentArrivals(at time: Int) -> [Int] { arrivals.filter { time - $0 <= ProxyCallState.tick } }

  private func violation(_ requirement: Requirement, _ seen: Text) -> Violation {
    Violation(requirement, seen: seen, nodes: [NodeID(ProxyClients.back), NodeID(ProxyClients.front)])
  }
}
