import Checkers
import LabKit
import Runner
import Workloads

/// Checks what the nodes reply to views.
struct ViewChecker: Checker {
  func requireSettled(_ reply: StoreReply, view: Int, from node: Int) throws {
    guard case .settled(let number) = reply else {
      throw violation(
        .viewReply,
        "n\(node) must answer a view with `settled`, but it sent a different reply.",
        about: [Subject(.view, view)], at: [node])
    }
    try require(
      number == view, .viewReply,
      "n\(node) was sent view \(view), but its `settled` reply names view \(number).",
      about: [Subject(.view, view)], at: [node])
  }

  /// The violation for a view that some nodes have not settled in time.
  func notSettled(_ service: ViewService) -> Violation {
    let who = service.unsettled.map { "n\($0)" }.joined(separator: " ")
    let members = service.members.map { "n\($0)" }.joined(separator: " ")
    let next = service.next?.map { "n\($0)" }.joined(separator: " ")
    let view: Text =
      next.map { "the view that changes the members from \(members) to \($0)" }
      ?? "the view with members \(members)"
    return violation(
      .viewSettled,
      """
      Every node must reply `settled` to \(view) within a fault-free period of \
      \(StoreBounds.settleMilliseconds / 1_000) s, but \(who) did not.
      """, about: [Subject(.view, service.number)], at: service.unsettled)
  }

}
