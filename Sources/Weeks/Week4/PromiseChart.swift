import Charts
import LabKit
import Localization
import Runner
import Workloads

/// The chart of stage 4C: one run of 4C.promise from its beginning to its end, with the faults as spans.
enum PromiseChart {
  static let plan = ChartPlan("your gateway's pages while a chaos monkey injects faults") { runner in
    runner.observe("4C.chart", program: "gateway", workload: { GatewayClients($0) }) { _, clients in
      var promise = GatewayPromise(clients)
      try promise.run()
      return chart(promise)
    }
  }

  private static func chart(_ promise: GatewayPromise) -> Chart {
    let pages = promise.pages
    let seconds = GatewayPromise.lengthMilliseconds / 1_000
    var bySecond: [[ServedPage]] = Array(repeating: [], count: seconds)
    for page in pages where bySecond.indices.contains(page.askedAt / 1_000_000) {
      bySecond[page.askedAt / 1_000_000].append(page)
    }
    func curve(
      _ title: Text, scale: Double, isLowBad: Bool = false, _ value: ([ServedPage]) -> Double
    ) -> Chart.Curve {
      Chart.Curve(
        title, bySecond.map { $0.isEmpty ? nil : value($0) }, scale: scale, isLowBad: isLowBad)
    }
    func percent(_ pages: [ServedPage], _ isCounted: (Section) -> Bool) -> Double {
      let sections = pages.flatMap { page in PagePart.allCases.map { page.page[$0] } }
      return Double(sections.count(where: isCounted) * 100) / Double(sections.count)
    }
    return Chart(
      title: "4C A resilient gateway",
      setting:
        """
        One run of 4C.promise: \(pages.count) pages in \(seconds) s, while a chaos monkey injects faults \
        into six instances.
        """,
      timelines: [
        Chart.Timeline(
          title: "Injected faults and what clients saw",
          remark:
            """
            While one instance of a service is faulty, clients should hardly notice. While both are, clients \
            should get cached data without delay. How long does it take until all sections are fresh again?
            """,
          seconds: seconds, lanes: lanes(promise.monkey) + [recoveries(promise)],
          curves: [
            curve("fresh sections, %", scale: 100, isLowBad: true) { percent($0, \.isFresh) },
            curve("missing sections, %", scale: 100) { percent($0) { $0 == .missing } },
            curve("median page latency, ms", scale: 500) { Double(milliseconds($0)[$0.count / 2]) },
            curve("maximum page latency, ms", scale: 500) { Double(milliseconds($0).last ?? 0) },
          ])
      ])
  }

  /// How long pages took, the quickest first.
  private static func milliseconds(_ pages: [ServedPage]) -> [Int] {
    pages.map { ($0.at - $0.askedAt) / 1_000 }.sorted()
  }

  private static func lanes(_ monkey: ChaosMonkey) -> [Chart.Lane] {
    PagePart.allCases.flatMap { part in
      part.instances.map { instance in
        Chart.Lane(
          "\(part), n\(instance.number)",
          monkey.strikes.filter { $0.instance == instance.number }.map { strike in
            Chart.Span(
              start: Double(strike.from) / 1_000, end: Double(strike.to) / 1_000,
              words: "n\(instance.number) \(words(strike.fault)), from \(strike.from) to \(strike.to) ms")
          })
      }
    }
  }

  /// From the moment at which a part could be had again until a page shows it.
  private static func recoveries(_ promise: GatewayPromise) -> Chart.Lane {
    Chart.Lane(
      "recovered, not yet fresh",
      promise.recoveries.map { part, from, to in
        Chart.Span(
          start: Double(from) / 1_000, end: Double(to) / 1_000,
          words: "\(part) has recovered, and is fresh again after \(to - from) ms")
      })
  }

  private static func words(_ fault: ChaosMonkey.Fault) -> Text {
    switch fault {
    case .kill: "crashed"
    case .slow: "slow"
    case .cut: "partitioned"
    case .damage: "corrupting replies"
    case .fail: "failing"
    case .hush: "not replying"
    }
  }
}
