import Charts
import LabKit
import Localization
import Runner
import Workloads

/// The chart of stage 2G: what the student's own store costs and what it gives for each R and W and in its linearizable mode,
/// in a partition and without one (Abadi, 2012, "PACELC").
public struct TradeOffChart: Sendable {
  /// A way to ask.
  struct Mode: Sendable {
    let name: Text
    let read: Quorum
    let write: Quorum
  }

  /// What came of it.
  public struct Figures: Sendable, Hashable {
    /// The median, where one replica is far away; nil if nothing was answered.
    public var getMilliseconds: Int?
    public var putMilliseconds: Int?
    /// In a partition, how many per cent of the requests on the side with two of the three replicas succeeded, and on that
    /// with one.
    public var manyPercent = 0
    public var fewPercent = 0
    /// Reads while a write is under way, how many of them miss one that was finished before, and how many return something
    /// older than a read before them.
    public var reads = 0
    public var stale = 0
    public var backward = 0

    public init() {}
  }

  static let modes = [
    Mode(name: "R = 1, W = 1", read: .strict(1), write: .strict(1)),
    Mode(name: "R = 1, W = 3", read: .strict(1), write: .strict(3)),
    Mode(name: "R = 2, W = 2", read: .strict(2), write: .strict(2)),
    Mode(name: "R = 3, W = 1", read: .strict(3), write: .strict(1)),
    Mode(name: "linearizable", read: .linearizable, write: .linearizable),
  ]
  static let nodes = 5
  static let farMilliseconds = 60
  static let requests = 100

  static let plan = ChartPlan("costs and benefits of R and W (PACELC)") { runner in
    var rows: [(name: Text, figures: Figures?)] = []
    for mode in modes {
      switch runner.observe(
        "2G.chart", program: "store", nodes: nodes, workload: { TradeOffRun($0, mode) },
        { _, run in try run.figures() })
      {
      case .made(let figures): rows.append((mode.name, figures))
      // The last mode may be still to be written.
      case .prevented(.notImplemented, _) where mode.read == .linearizable: rows.append((mode.name, nil))
      case .prevented(let outcome, let message): return .prevented(outcome, message: message)
      }
    }
    return .made(chart(rows))
  }

  /// The chart of these figures; nil for a mode that is not written yet.
  public static func chart(_ rows: [(name: Text, figures: Figures?)]) -> Chart {
    func row(_ name: Text, _ figures: Figures?, _ cells: (Figures) -> [Chart.Cell]) -> Chart.Row {
      Chart.Row(name, figures.map(cells) ?? [.words("not implemented"), .words("not implemented")])
    }
    return Chart(
      title: "2G Consistency trade-offs: PACELC",
      setting:
        """
        \(nodes) nodes and three replicas, one of them \(farMilliseconds) ms away. Each mode runs \
        \(requests) gets and \(requests) puts, then a network partition, then a period of delayed \
        messages.
        """,
      panels: [
        Chart.Panel(
          title: "Without a partition: latency",
          remark: "Median latency in ms. A request is slow if its quorum needs the distant replica.",
          columns: ["get latency", "put latency"],
          rows: rows.map { name, figures in
            row(name, figures) { [time($0.getMilliseconds), time($0.putMilliseconds)] }
          }, sharesScale: true),
        Chart.Panel(
          title: "During a partition: availability",
          remark: "The share of gets and puts that succeed. Which mode stays available on both sides?",
          columns: ["side with two replicas", "side with one replica"],
          rows: rows.map { name, figures in
            row(name, figures) { [share($0.manyPercent), share($0.fewPercent)] }
          }, sharesScale: true),
        Chart.Panel(
          title: "Stale reads while writes are in flight",
          remark:
            """
            Small quorums are fast but can miss a completed put. Even with R + W > N, a get can return an \
            older value than an earlier get did.
            """,
          columns: ["missed a completed put", "older than an earlier get"],
          rows: rows.map { name, figures in
            row(name, figures) { [count($0.stale, of: $0.reads), count($0.backward, of: $0.reads)] }
          }, sharesScale: true),
      ])
  }

  private static func time(_ milliseconds: Int?) -> Chart.Cell {
    milliseconds.map { .bar(Double($0), words: "\($0) ms") } ?? .words("no answer")
  }

  private static func share(_ percent: Int) -> Chart.Cell { .bar(Double(percent), words: "\(percent) %") }

  private static func count(_ part: Int, of whole: Int) -> Chart.Cell {
    .bar(Double(part), words: "\(part) of \(whole) reads")
  }
}
