import Checkers
import LabKit
import Runner

/// The rules applied to the trace and the replies of stage 3D.
extension SagaRules {
  init(isCalm: Bool) {
    self.init(steps: SagaStep.allCases.map(\.description), pivot: SagaStep.shipping.rawValue, isCalm: isCalm)
  }

  /// Checks a participant's effect, and ignores other events.
  mutating func observe(_ event: TraceEvent) throws(Violation) {
    guard case .output(let body) = event.kind, let effect = try? SagaEffect(wireBytes: body) else { return }
    do {
      try note(
        Effect(effect.kind), step: effect.action.step.rawValue, saga: effect.action.saga,
        order: effect.action.order)
    } catch {
      var violation = error
      violation.nodes = [NodeID(SagaClients.service), effect.action.step.participant]
      throw violation
    }
  }

  /// Checks a reported outcome. `isAccepted` is whether the start was acknowledged, and `earlier` is the last report.
  func check(_ reply: SagaReply, about order: String, isAccepted: Bool, earlier: SagaReply?) -> Verdict {
    let service = SagaClients.service
    if reply.isFinal, case .violated(let violation) = checkTold(completed: reply == .completed, order: order)
    {
      return .violated(violation)
    }
    if reply == .noSuchOrder, isAccepted {
      return .violated(
        Violation(
          .startedSagasAreDurable,
          seen:
            "n\(service) acknowledged the start of \(order), but later replied that there is no such order.",
          subjects: [Subject(.order, order)]))
    }
    guard let earlier, earlier.isFinal, reply != earlier else { return .holds }
    return .violated(
      Violation(
        .sagaOutcomeIsFinal,
        seen:
          "n\(service) reported \(order) as \(ServiceWords.words(earlier)), but later as \(ServiceWords.words(reply)).",
        subjects: [Subject(.order, order)]))
  }
}

extension SagaReply {
  /// Whether it says how a saga ended.
  var isFinal: Bool { self == .completed || self == .cancelled }
}

extension SagaRules.Effect {
  init(_ kind: SagaEffect.Kind) {
    switch kind {
    case .begun: self = .begun
    case .done: self = .done
    case .refused: self = .refused
    case .undone: self = .undone
    case .blocked: self = .blocked
    case .cannotBeUndone: self = .cannotBeUndone
    }
  }
}
