import Checkers
import LabKit
import Runner
import Workloads

/// Requires each rebuild of a projection to read all events in time.
struct RebuildChecker: RunChecker {
  private struct Rebuild {
    let request: SentRequest
    /// How many events the store had when it was requested.
    let eventCount: Int
    var progress: RebuildProgress

    var isFinished: Bool { progress.position >= eventCount }
  }

  /// Longer than a message takes without faults.
  private static let deliveryMilliseconds: Int = 11

  let trial: Trial
  private let limitMilliseconds: Int
  private var rebuilds: [Rebuild] = []
  private var requests = OperatorRequests()
  /// By node, the pages of all events that the store has just served.
  private var recentPages: [Int: [(page: Range<Int>, milliseconds: Int)]] = [:]

  init(_ trial: Trial, limitMilliseconds: Int) {
    self.trial = trial
    self.limitMilliseconds = limitMilliseconds
  }

  var isAnyUnfinished: Bool { rebuilds.contains { !$0.isFinished } }

  func isRebuilding(_ node: Int) -> Bool { rebuilds.contains { $0.request.node == node } }

  mutating func add(_ request: SentRequest, eventCount: Int) {
    requests.add(request, ServiceWords.action(AccountRequest.rebuild))
    let inFlight = recentPages[request.node, default: []].filter {
      trial.nowMilliseconds - $0.milliseconds <= Self.deliveryMilliseconds
    }
    rebuilds.append(
      Rebuild(
        request: request, eventCount: eventCount, progress: RebuildProgress(inFlight: inFlight.map(\.page))))
  }

  /// Notes that a node has read a page of all events.
  mutating func note(_ page: Range<Int>, readBy node: Int, at milliseconds: Int) {
    recentPages[node]?.removeAll { milliseconds - $0.milliseconds > Self.deliveryMilliseconds }
    recentPages[node, default: []].append((page, milliseconds))
    for index in rebuilds.indices where rebuilds[index].request.node == node {
      rebuilds[index].progress.add(page)
    }
    rebuilds.removeAll { $0.request.node == node && $0.isFinished }
  }

  mutating func requireProgress() throws {
    try requests.requireAnswers(withinMilliseconds: AccountBounds.answerMilliseconds, in: trial)
    rebuilds.removeAll { $0.request.isInterrupted }
    guard let oldest = rebuilds.first(where: { !$0.isFinished }) else { return }
    try require(
      trial.nowMilliseconds - oldest.request.sentMilliseconds <= limitMilliseconds,
      .rebuildRereadsAllEvents,
      """
      n\(oldest.request.node) was asked to rebuild \(limitMilliseconds) ms ago, when the store \
      held \(oldest.eventCount) events. Since then it has read only the first \(oldest.progress.position) of them.
      """, at: [oldest.request.node])
  }
}
