import LabKit
import Localization

extension SuiteRunner {
  /// Names the handler that takes the most processor time in a scenario's first seed.
  package func slowestHandler(in scenario: Scenario) -> Text? {
    let run = inspect(scenario, seed: baseSeed)
    let names = handlerNames(in: run.trace)
    var totals: [String: (microseconds: Int, calls: Int)] = [:]
    for handler in run.inspection?.handlers ?? [] {
      guard let own = names[handler.node], own.indices.contains(handler.number - 1) else { continue }
      let total = totals[own[handler.number - 1]] ?? (0, 0)
      totals[own[handler.number - 1]] = (total.microseconds &+ handler.microseconds, total.calls + 1)
    }
    guard let (name, total) = totals.max(by: { $0.value.microseconds < $1.value.microseconds }) else {
      return nil
    }
    return
      "Most of the time goes to \(name): \(total.calls) calls of \(total.microseconds / total.calls) µs each in one seed."
  }

  /// By node, the handlers that it ran.
  private func handlerNames(in trace: [UInt8]) -> [Int: [String]] {
    var names: [Int: [String]] = [:]
    let timerHandler = runtime.terms.timerHandler
    var reader = TraceReader()
    try? reader.read(trace) { _, record in
      switch record {
      case .started(let node, _): names[node, default: []].append("start")
      case .delivered(let node, _, let kind, _):
        names[node, default: []].append("receive(\(TraceMessage.kind(in: kind)))")
      case .timerFired(let node, let timer): names[node, default: []].append("\(timerHandler)(\(timer))")
      case .requested(let node, _, _): names[node, default: []].append("handle")
      case .sent, .timerSet, .timerCancelled, .persisted, .replied, .output, .status, .log, .crashed, .paused,
        .resumed, .lost, .faultChanged, .continued, .weighed, .diskWeighed, .source:
        break
      }
    }
    return names
  }
}
