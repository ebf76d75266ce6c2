import Checkers
import Foundation
import Histories
import Platform

/// Hurts a running cluster by a schedule while clients use it, and says how it did.
public struct ChaosRun: Sendable {
  public struct Recovery: Sendable {
    public let fault: ChaosSchedule.Fault
    public let beginMilliseconds: Int
    /// How long after the fault a client was answered that had asked after it; nil if none was.
    public let answeredAfterMilliseconds: Int?
    /// What became of the nodes until the next fault: who leads now, which breakers opened and closed. Each with its time
    /// after the fault.
    public let changes: [(afterMilliseconds: Int, words: Text)]
  }

  public struct Report: Sendable {
    public let calls: Int
    public let answered: Int
    /// Of 50, 99 and 99.9 per cent of the answers, and the longest.
    public let latencyMilliseconds: [Double]
    public let recoveries: [Recovery]
    public let verdict: Verdict
  }

  private let remote: ClusterRemote
  private let nodes: Int
  private let workload: any ChaosWorkload
  private let schedule: ChaosSchedule

  /// Throws `ControlRefusal` if the cluster's week has no clients of this kind.
  package init(_ remote: ClusterRemote, _ schedule: ChaosSchedule, weeks: [any LiveWeek]) throws {
    let state = try remote.state()
    guard
      let workload = weeks.first(where: { $0.name == state.week })?.makeWorkload(
        firstPort: remote.port, nodes: state.nodes.count)
    else {
      throw ControlRefusal("there are no clients for \(state.week)")
    }
    self.remote = remote
    self.schedule = schedule
    self.workload = workload
    nodes = state.nodes.count
  }

  /// The operations and faults so far, as Jepsen's `history.edn`.
  public var history: String { workload.history.edn }

  /// Runs to the end of the schedule, and judges it. `tell` is given every fault as it comes and what is waited for in the
  /// end, with the time in milliseconds.
  public func perform(
    clients: Int, durationMilliseconds: Int, tell: @Sendable (Int, Text) -> Void
  ) async throws -> Report {
    let before = try await remote.currentState()
    let start = Clock.uptimeMicroseconds
    func tellNow(_ words: Text) { tell((Clock.uptimeMicroseconds - start) / 1_000, words) }
    let log = CallLog()
    let end = start + durationMilliseconds * 1_000
    var pauses: [NodePause] = []
    let changes = await withTaskGroup(of: [Chronicle.Event].self) { group in
      for client in 1...clients {
        group.addTask { [workload] in
          await workload.work(client: client, until: end, log: log)
          return []
        }
      }
      group.addTask { await self.changes(after: before.lastEvent, until: end) }
      for entry in schedule.entries {
        await Self.sleep(until: start + entry.beginMilliseconds * 1_000)
        tell(entry.beginMilliseconds, "the monkey \(entry.fault)")
        let begin = Clock.uptimeMicroseconds
        await order(entry.fault.beginning(nodes: nodes))
        await Self.sleep(until: start + entry.endMilliseconds * 1_000)
        await order(entry.fault.end)
        workload.history.record(client: nil, "fault", .string("\(entry.fault)"), .unknown, since: begin)
        if case .pause(let node) = entry.fault {
          pauses.append(NodePause(node: node, times: begin...Clock.uptimeMicroseconds))
        }
      }
      return await group.reduce([], +)
    }
    // What somebody else has hurt would be taken for the nodes' own fault.
    let left = try await remote.currentState()
    if !left.groups.isEmpty || !left.links.isEmpty {
      tellNow("the monkey heals links that were faulty before it began")
      await order(.heal)
    }
    for node in left.nodes where node.process == "paused" {
      tellNow("the monkey finds \(node.name) paused, and resumes it")
      await order(.resume(node.id))
    }
    // A node that has ended by itself is part of the finding, and must not hide the rest of it.
    for node in left.nodes where node.process == "down" {
      tellNow("the monkey finds \(node.name) down: \(node.trouble ?? "cause unknown")")
      await order(.restart(node.id))
    }
    let calls = await log.calls
    tellNow("the clients are done; checking their history")
    let verdict =
      calls.contains(where: \.isAnswered)
      ? await workload.judge(pauses: pauses, tell: { tellNow($0) })
      : .undecided(reason: "no client was ever answered")
    let told = changes.map { event in
      // The cluster's clock began when it was made.
      (Int(event.milliseconds - before.milliseconds), event.text)
    }
    return report(of: calls, told, since: start, verdict)
  }

  /// What the nodes' claims about themselves tell until then. The cluster forgets what is old.
  private func changes(after event: Int, until end: Int) async -> [Chronicle.Event] {
    var (last, found) = (event, [Chronicle.Event]())
    repeat {
      await Self.sleep(until: min(end, Clock.uptimeMicroseconds + 1_000_000))
      guard let state = try? await remote.currentState(afterEvent: last) else { continue }
      last = state.lastEvent
      found += state.events.filter { $0.kind == .status }
    } while Clock.uptimeMicroseconds < end
    return found
  }

  private static func sleep(until microseconds: Int) async {
    try? await Task.sleep(for: .microseconds(max(0, microseconds - Clock.uptimeMicroseconds)))
  }

  /// A node may have ended by itself meanwhile: then there is nothing to be done to it.
  private func order(_ request: ControlRequest) async { try? await remote.bringAbout(request) }

  private func report(
    of calls: [CallLog.Call], _ changes: [(milliseconds: Int, words: Text)], since start: Int,
    _ verdict: Verdict
  ) -> Report {
    let answers = calls.filter(\.isAnswered)
    let latencies = answers.map { $0.end - $0.begin }.sorted()
    func latency(_ permille: Int) -> Double {
      latencies.isEmpty
        ? 0 : Double(latencies[min(latencies.count - 1, latencies.count * permille / 1_000)]) / 1_000
    }
    let ends = schedule.entries.dropFirst().map(\.beginMilliseconds) + [.max]
    let recoveries = zip(schedule.entries, ends).map { entry, end in
      let begin = start + entry.beginMilliseconds * 1_000
      let meanwhile = changes.filter { (entry.beginMilliseconds..<end).contains($0.milliseconds) }
      let next = answers.lazy.filter { $0.begin >= begin }.map(\.end).min()
      return Recovery(
        fault: entry.fault, beginMilliseconds: entry.beginMilliseconds,
        answeredAfterMilliseconds: next.map { ($0 - begin) / 1_000 },
        changes: meanwhile.map { ($0.milliseconds - entry.beginMilliseconds, $0.words) })
    }
    return Report(
      calls: calls.count, answered: answers.count,
      latencyMilliseconds: [latency(500), latency(990), latency(999), latency(1_000)], recoveries: recoveries,
      verdict: verdict)
  }
}
