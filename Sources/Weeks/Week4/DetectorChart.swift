import Charts
import Checkers
import LabKit
import Runner
import Workloads

/// The chart of stage 4F: how often a student's detector is wrong, and how soon it is right, beside every fixed timeout on the same
/// beats.
enum DetectorChart {
  static let plan = ChartPlan("your failure detector's false suspicions and detection time") {
    runner in
    runner.observe("4F.chart", program: "supervisor", workload: { HealingClients($0) }) { trial, clients in
      var beats: [Int: [Int]] = [:]
      trial.observe(.everything) { event in
        guard case .received(let message) = event.kind, message.to == HealingClients.supervisor,
          message.kind == "beat"
        else { return }
        beats[message.from, default: []].append(event.microseconds)
      }
      let watch = SilenceWatch(clients)
      try watch.liveAMinute()
      let mistakes = clients.checker.suspicions.falselySuspected(since: watch.start)
      let end = trial.nowMicroseconds
      let fallen = watch.quick[0]
      trial.crash(fallen)
      // Whoever has not found out by the end of the axis stands there.
      _ = try trial.advance(
        until: { clients.checker.suspicions.isSuspected(fallen) }, withinMilliseconds: longestSeconds * 1_000)
      let seconds =
        clients.checker.suspicions.detectionTime(of: fallen).map { Double($0) / 1_000_000 }
        ?? Double(longestSeconds)
      return chart(
        watch, beats, until: end, own: Chart.Point("yours", across: seconds, upwards: Double(mistakes.count)))
    }
  }

  private static let longestSeconds = 10

  private static func chart(_ watch: SilenceWatch, _ beats: [Int: [Int]], until end: Int, own: Chart.Point)
    -> Chart
  {
    let others = (1...longestSeconds).map { seconds in
      Chart.Point(
        "\(seconds) s", across: Double(seconds),
        upwards: Double(mistakes(ofTimeout: seconds * 1_000_000, watch, beats, until: end)))
    }
    return Chart(
      title: "4F Failure detection and failover",
      setting:
        """
        One run of 4F.silence. Heartbeats come from \(names(watch.quick)) every \
        \(HealingBounds.beatMilliseconds) ms, and from \(names(watch.slow)) every \
        \(HealingBounds.turnMilliseconds.lowerBound / 1_000) to \
        \(HealingBounds.turnMilliseconds.upperBound / 1_000) s. Then n\(watch.quick[0]) crashes.
        """,
      plots: [
        Chart.Plot(
          title: "Detection time and false suspicions",
          remark:
            """
            Each point is a fixed timeout. A short one suspects healthy instances with infrequent heartbeats, \
            and a long one detects crashes late, so none is inside the box. What must a detector know to meet \
            both bounds?
            """,
          across: Chart.Axis(
            "seconds until n\(watch.quick[0]) was suspected", scale: Double(longestSeconds),
            bound: Double(HealingBounds.detectionMilliseconds) / 1_000),
          upwards: Chart.Axis(
            "false suspicions per minute", scale: max(others.map(\.upwards).max() ?? 0, own.upwards, 10),
            bound: Double(HealingBounds.falseSuspicions)),
          others: others, own: own)
      ])
  }

  /// How often somebody would have been suspected wrongly who is suspected after such a silence.
  private static func mistakes(
    ofTimeout timeout: Int, _ watch: SilenceWatch, _ beats: [Int: [Int]], until end: Int
  ) -> Int {
    beats.values.reduce(0) { sum, beats in
      let times = beats.filter { $0 < end } + [end]
      return sum + zip(times, times.dropFirst()).count { $1 > watch.start && $1 - $0 > timeout }
    }
  }

  private static func names(_ nodes: [Int]) -> Text { Checkers.names(nodes.sorted().map { NodeID($0) }) }
}
