import LabKit

/// Experiments that find what is wrong with other people's systems. Stage 4E.
public enum Experiments: ExperimentPlan {
  static func make(_ name: String, _ system: String, _ faults: [Fault], _ promises: [Condition]) -> Experiment
  {
    Experiment(
      name, on: system, steadyState: promises.map { Condition(metric: $0.metric, bound: $0.bound) },
      faults: faults, hypothesis: promises, abort: .atLeast(60, "requests failed"))
  }
  static func f(_ kind: Fault.Kind, _ node: String, _ at: Int, _ seconds: Int) -> Fault {
    Fault(kind, node, atSecond: at, forSeconds: seconds)
  }
  static func counter(_ from: Int) -> [Condition] {
    [.atMost(0, "clicks miscounted"), .atLeast(5, "clicks counted", fromSecond: from)]
  }
  static func queue(_ from: Int? = nil) -> [Condition] {
    [
      .atLeast(2, "jobs done", fromSecond: from), .atMost(0, "jobs lost", fromSecond: from),
      .atMost(0, "jobs charged twice"),
    ]
  }
  static let store: [Condition] = [.atLeast(5, "answers"), .atMost(0, "stale reads")]
  static func shop(pages: Int? = nil, old: Int) -> [Condition] {
    [
      .atLeast(3, "pages", fromSecond: pages), .atMost(0, "old prices", fromSecond: old),
      .atMost(0, "wrong prices"), .atMost(20, "questions to prices"),
    ]
  }
  static func lock(_ from: Int? = nil) -> [Condition] {
    [.atMost(2, "seconds without a write", fromSecond: from), .atMost(0, "writes out of turn")]
  }

  public static var practice: [Experiment] {
    [
      make("the counter dies", "counter", [f(.crash, "counter", 8, 2)], counter(13)),
      make("answers get lost", "counter", [f(.loss, "counter", 8, 3)], counter(14)),
    ]
  }

  public static var experiments: [Experiment] {
    [
      make("the broker dies", "queue", [f(.crash, "broker", 8, 1)], queue(13)),
      make("a worker dies", "queue", [f(.crash, "worker 1", 8, 1), f(.loss, "worker 2", 14, 3)], queue()),
      make("a replica dies", "store", [f(.crash, "a", 8, 2)], store),
      make("a replica lags", "store", [f(.delay, "b", 6, 3), f(.loss, "c", 12, 3)], store),
      make("prices is slow", "shop", [f(.delay, "prices", 6, 3), f(.pause, "prices", 10, 4)], shop(old: 18)),
      make("web dies", "shop", [f(.crash, "web", 8, 1)], shop(pages: 11, old: 13)),
      make("a writer is paused", "lock", [f(.pause, "writer 1", 8, 4)], lock()),
      make("locks dies", "lock", [f(.crash, "locks", 8, 1)], lock(13)),
    ]
  }
}
