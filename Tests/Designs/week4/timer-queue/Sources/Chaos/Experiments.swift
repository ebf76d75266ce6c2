import LabKit

/// Chaos experiments, several of which inject a sequence of faults. Stage 4E.
public enum Experiments: ExperimentPlan {
  private static func make(_ name: String, _ system: String, _ faults: [Fault], _ guarantees: [Condition])
    -> Experiment
  {
    Experiment(
      name, on: system, steadyState: guarantees.map { Condition(metric: $0.metric, bound: $0.bound) },
      faults: faults, hypothesis: guarantees, abort: .atLeast(60, "requests failed"))
  }

  private static func counter(from: Int) -> [Condition] {
    [.atMost(0, "clicks miscounted"), .atLeast(5, "clicks counted", fromSecond: from)]
  }

  private static func queue(from: Int? = nil) -> [Condition] {
    [
      .atLeast(2, "jobs done", fromSecond: from), .atMost(0, "jobs lost", fromSecond: from),
      .atMost(0, "jobs charged twice"),
    ]
  }

  private static let store: [Condition] = [.atLeast(5, "answers"), .atMost(0, "stale reads")]

  private static func shop(pages: Int? = nil, prices: Int) -> [Condition] {
    [
      .atLeast(3, "pages", fromSecond: pages), .atMost(0, "old prices", fromSecond: prices),
      .atMost(0, "wrong prices"), .atMost(20, "questions to prices"),
    ]
  }

  private static func lock(from: Int? = nil) -> [Condition] {
    [.atMost(2, "seconds without a write", fromSecond: from), .atMost(0, "writes out of turn")]
  }

  /// The experiments on the counter.
  public static var practice: [Experiment] {
    [
      make(
        "the counter crashes", "counter", [Fault(.crash, "counter", atSecond: 8, forSeconds: 2)],
        counter(from: 13)),
      make(
        "answers get lost", "counter", [Fault(.loss, "counter", atSecond: 8, forSeconds: 3)],
        counter(from: 14)),
    ]
  }

  /// The experiments on the other four systems.
  public static var experiments: [Experiment] {
    [
      make(
        "the broker crashes", "queue", [Fault(.crash, "broker", atSecond: 8, forSeconds: 1)], queue(from: 13)),
      make(
        "a worker crashes", "queue",
        [
          Fault(.crash, "worker 1", atSecond: 8, forSeconds: 1),
          Fault(.loss, "worker 2", atSecond: 14, forSeconds: 3),
        ], queue()),
      make(
        "a replica crashes", "store",
        [
          Fault(.crash, "a", atSecond: 8, forSeconds: 1), Fault(.crash, "b", atSecond: 10, forSeconds: 1),
          Fault(.crash, "c", atSecond: 12, forSeconds: 1),
        ], store),
      make(
        "a replica lags", "store",
        [Fault(.delay, "b", atSecond: 6, forSeconds: 3), Fault(.loss, "c", atSecond: 12, forSeconds: 3)],
        store),
      make(
        "prices is slow", "shop",
        [
          Fault(.delay, "prices", atSecond: 6, forSeconds: 3),
          Fault(.pause, "prices", atSecond: 10, forSeconds: 4),
        ], shop(prices: 18)),
      make(
        "web crashes", "shop", [Fault(.crash, "web", atSecond: 8, forSeconds: 1)], shop(pages: 11, prices: 13)
      ),
      make("a writer pauses", "lock", [Fault(.pause, "writer 1", atSecond: 8, forSeconds: 4)], lock()),
      make(
        "a writer is slow", "lock",
        [
          Fault(.delay, "writer 2", atSecond: 6, forSeconds: 4),
          Fault(.crash, "writer 1", atSecond: 12, forSeconds: 2),
        ], lock()),
      make(
        "the broker loses messages", "queue", [Fault(.loss, "broker", atSecond: 6, forSeconds: 3)],
        queue(from: 13)),
      make("locks crashes", "lock", [Fault(.crash, "locks", atSecond: 8, forSeconds: 1)], lock(from: 13)),
    ]
  }
}
