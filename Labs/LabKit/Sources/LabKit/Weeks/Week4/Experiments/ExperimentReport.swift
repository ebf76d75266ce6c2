/// What came of an experiment. Its description is a table of the metrics, second by second.
public struct ExperimentReport: Hashable, Sendable, CustomStringConvertible {
  public enum Outcome: Hashable, Sendable {
    /// The hypothesis held.
    case held
    /// The hypothesis did not hold, though all was well before the first fault.
    case refuted(Finding)
    /// The condition to abort came true.
    case aborted(Finding)
    /// The steady state did not hold, and nothing was broken.
    case notSteady(Finding)
    /// More requests failed than an experiment may cost.
    case wentTooFar(inSecond: Int)
  }

  /// What a metric was that decided the experiment.
  public struct Finding: Hashable, Sendable, CustomStringConvertible {
    public let condition: Condition
    public let second: Int
    public let value: Int

    public var description: String { "\(condition): measured \(value) in second \(second)" }
  }

  public let outcome: Outcome
  public let metrics: [String]
  /// The metrics' values at the end of each second, in the order of `metrics`.
  public let seconds: [[Int]]

  /// Whether the experiment says that something is wrong with the system.
  public var exposes: Bool {
    switch outcome {
    case .refuted, .aborted: true
    case .held, .notSteady, .wentTooFar: false
    }
  }

  public var description: String {
    let rows =
      [["second"] + metrics]
      + seconds.enumerated().map { second, values in ["\(second)"] + values.map { "\($0)" } }
    let widths = (metrics.indices.map { $0 + 1 } + [0]).sorted().map { column in
      rows.map { $0[column].count }.max() ?? 0
    }
    let lines = rows.map { row in
      zip(row, widths).map { String(repeating: " ", count: $1 - $0.count) + $0 }.joined(separator: "  ")
    }
    return (["\(outcome)"] + lines).joined(separator: "\n")
  }
}

extension ExperimentReport.Outcome: CustomStringConvertible {
  public var description: String {
    switch self {
    case .held: "the hypothesis held"
    case .refuted(let finding): "refuted: \(finding)"
    case .aborted(let finding): "aborted: \(finding)"
    case .notSteady(let finding): "not started, because the steady state did not hold: \(finding)"
    case .wentTooFar(let second):
      "too much damage: more than \(ExperimentBounds.harm) requests had failed by second \(second)"
    }
  }
}
