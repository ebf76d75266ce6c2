import Checkers
import Cluster
import Foundation
import HTTPSupport
import Histories
import LabKit
import NIOHTTP1
import Platform
import Synchronization

/// Visitors of week 4's gateway. Every page comes in time, and each of its parts is that user's own.
final class GatewayWorkload: ChaosWorkload {
  private static let restMilliseconds = 15

  let history = HistoryRecorder()

  private let firstPort: Int
  private let gateway: Int
  private let firstViolation = Mutex<Violation?>(nil)
  private let latePages = Mutex(LatePages())

  init(firstPort: Int, nodes: Int) {
    self.firstPort = firstPort
    gateway = nodes
  }

  func work(client: Int, until endMicroseconds: Int, log: CallLog) async {
    var caller = ClusterCaller(firstPort: firstPort)
    defer { caller.close() }
    var choices = RandomStream(seed: UInt64(client))
    while Clock.uptimeMicroseconds < endMicroseconds {
      let begin = Clock.uptimeMicroseconds
      let user = "user\(choices.next(in: 1...50))"
      let isWhole = await visit(user, through: &caller)
      history.record(
        client: client, "page", .string(user), isWhole ? .ok(.string(user)) : .failed, since: begin)
      await log.note(since: begin, isAnswered: isWhole)
      try? await Task.sleep(for: .milliseconds(Self.restMilliseconds))
    }
  }

  /// Returns whether every part of the page was there.
  private func visit(_ user: String, through caller: inout ClusterCaller) async -> Bool {
    let begin = Clock.uptimeMicroseconds
    guard case .answered(let answer) = await caller.ask(gateway, .GET, "/pages/\(user)"),
      answer.status == 200,
      let page = try? JSONDecoder().decode([String: GatewayService.Part].self, from: Data(answer.body))
    else { return false }
    latePages.withLock { $0.note(user, times: begin...Clock.uptimeMicroseconds) }
    for (name, part) in page where part.text.map({ !$0.hasPrefix("\(name) of \(user), no. ") }) ?? false {
      let violation = Violation(
        .sectionMatchesUser,
        seen:
          "The page of \(user) shows data of another user or part in its \(name) section: \(part.text ?? "").",
        subjects: [Subject(.key, user)], nodes: [NodeID(gateway)]
      )
      firstViolation.withLock { $0 = $0 ?? violation }
    }
    return page.values.allSatisfy { $0.state != "missing" }
  }

  func judge(pauses: [NodePause], tell: (Text) -> Void) async -> Verdict {
    if let violation = firstViolation.withLock({ $0 }) { return .violated(violation) }
    let ownPauses = pauses.filter { $0.node == gateway }.map(\.times)
    if let late = latePages.withLock({ $0.violation(gatewayPauses: ownPauses) }) { return .violated(late) }
    var caller = ClusterCaller(firstPort: firstPort)
    defer { caller.close() }
    // What was left alone is tried again.
    let end = Clock.uptimeMicroseconds + 2 * GatewayBounds.restMilliseconds * 1_000
    while Clock.uptimeMicroseconds < end {
      if await visit("late", through: &caller) { return .holds }
      try? await Task.sleep(for: .milliseconds(100))
    }
    return .violated(
      Violation(
        .pagesCompleteAgain,
        seen:
          "All instances are running and the network has no faults, but pages still have missing parts.",
        nodes: [NodeID(gateway)]))
  }
}
