import LabKit
import Localization

// Translatable versions of LabKit's descriptions of experiments and their outcomes.

extension Condition {
  var message: Text {
    let limit: Text =
      switch bound {
      case .atLeast(let least): "at least \(least) \(metric)"
      case .atMost(let most): "at most \(most) \(metric)"
      }
    return fromSecond.map { "\(limit) from second \($0) on" } ?? limit
  }
}

extension ExperimentReport.Finding {
  var message: Text { "\(condition.message): measured \(value) in second \(second)" }
}

extension ExperimentReport.Outcome {
  var message: Text {
    switch self {
    case .held: "the hypothesis held"
    case .refuted(let finding): "refuted: \(finding.message)"
    case .aborted(let finding): "aborted: \(finding.message)"
    case .notSteady(let finding): "not started, because the steady state did not hold: \(finding.message)"
    case .wentTooFar(let second):
      "too much damage: more than \(ExperimentBounds.harm) requests had failed by second \(second)"
    }
  }
}

extension Metric {
  var message: Text {
    switch reading {
    case .perSecond: "\(name), per second"
    case .soFar: "\(name), so far"
    case .now: Text(verbatim: name)
    }
  }
}
