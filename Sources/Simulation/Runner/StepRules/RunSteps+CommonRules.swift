import Checkers
import LabKit

/// Searches that the rules of several weeks use.
extension RunSteps {
  /// Acknowledgements that no persist preceded since the request first arrived, on nodes that later restart.
  ///
  /// - Parameter acknowledged: What a reply promises to be durable; nil if it promises nothing.
  public func unpersistedReplies<Request: WireValue, Reply: WireValue>(
    _ acknowledged: (Request, Reply) -> [Subject]?
  ) -> [BrokenStep] {
    exchanges(Request.self, Reply.self).compactMap { exchange in
      guard let subjects = acknowledged(exchange.request, exchange.reply),
        !persists(from: exchange.firstAsked.index, before: exchange.effect, of: exchange.step),
        let restart = restart(after: exchange.step)
      else { return nil }
      // A persist that came late, but before the crash, has done no harm.
      guard !exchange.step.effects.contains(.persist) else { return nil }
      return BrokenStep(
        exchange.step, effect: exchange.effect, "Nothing was persisted between the request and this reply.",
        witness: restart, subjects: subjects)
    }
  }

  /// Requests that were never answered, and whose handler sent a message but left the node without a timer.
  public func requestsWithoutTimer<Request: WireValue>(_ subjects: (Request) -> [Subject]?) -> [BrokenStep] {
    var answered: Set<Int> = []
    for case .reply(let number, _) in all.lazy.flatMap(\.effects) { answered.insert(number) }
    return requests(Request.self).compactMap { request, step in
      guard case .request(let number) = step.input, !answered.contains(number), step.isComplete,
        !step.hasTimer,
        let subjects = subjects(request),
        let send = step.effects.firstIndex(where: {
          if case .send(let node, _) = $0 { node != step.node } else { false }
        })
      else { return nil }
      return BrokenStep(
        step, effect: send, "n\(step.node) has no timer running after this step.", subjects: subjects)
    }
  }

  /// The steps that left one of the student's nodes without a timer for the rest of the run.
  public var lastTimerEnds: [BrokenStep] { lastTimerEnds { _ in true } }

  /// The same for nodes whose last step meets a condition.
  public func lastTimerEnds(where needsTimer: (HandlerStep) -> Bool) -> [BrokenStep] {
    var ends: [Int: HandlerStep] = [:]
    for step in all where isOwn(step) {
      if step.hasTimer || !needsTimer(step) {
        ends[step.node] = nil
      } else if step.isComplete, ends[step.node] == nil || step.input == .start {
        ends[step.node] = step
      }
    }
    return ends.values.map { BrokenStep($0, "n\($0.node) has no timer running after this step.") }
  }
}
