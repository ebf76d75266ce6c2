import Checkers
import LabKit
import Runner

extension ServiceDescriptions {
  func hasStepRules(for program: String) -> Bool { Self.stepRules[program] != nil }

  func brokenSteps(in run: RunSteps) -> [BrokenStep] {
    Self.stepRules[run.program, default: []].flatMap { $0.brokenSteps(in: run) }
  }

  /// By program.
  private static let stepRules: [String: [StepRule<RunSteps>]] = [
    "log": [persistAppend],
    "orders": [persistOrder, conflictNeedsOtherOrder],
    "inventory": [keepPolling, commitOnlyReceived, persistBeforeCommit],
    "payments": [keepPolling, commitOnlyReceived, oneIDPerTransfer],
    "saga": [persistSaga, oneIDPerSaga, noStepAfterCompensation],
    "dispatch": [keepPolling, commitOnlyReceived],
    "choreography": [keepPolling, commitOnlyReceived],
  ]

  private static let durability: Text = "A node persists a result before it acknowledges it."

  private static let persistAppend = StepRule<RunSteps>(durability, concerns: .safety) {
    $0.unpersistedReplies { (request: LogRequest, reply: LogReply) in
      if case .appended(let partition, _) = reply {
        request.subjects + [Subject(.partition, partition)]
      } else {
        nil
      }
    }
  }

  private static let persistOrder = StepRule<RunSteps>(durability, concerns: .safety) {
    $0.unpersistedReplies { (request: OrderRequest, reply: OrderReply) in
      if case .placed(let id, _) = reply { return request.subjects + [Subject(.order, id)] }
      return reply == .cancelled ? request.subjects : nil
    }
  }

  private static let persistSaga = StepRule<RunSteps>(durability, concerns: .safety) {
    $0.unpersistedReplies { (request: SagaRequest, reply: SagaReply) in
      reply == .started ? request.subjects : nil
    }
  }

  private static let conflictNeedsOtherOrder = StepRule<RunSteps>(
    "A conflict needs another order with the same user and the same key.",
    concerns: .only([.retryReturnsTheSameOrder])
  ) { run in
    let requests = run.requests(OrderRequest.self)
    return run.exchanges(OrderRequest.self, OrderReply.self).compactMap { exchange in
      guard exchange.reply == .conflict, case .place(let user, let key, let order) = exchange.request else {
        return nil
      }
      let earlier = requests.filter { $0.step.index < exchange.step.index && $0.request != exchange.request }
      for case .place(user, key, let other) in earlier.map(\.request) where other != order { return nil }
      return BrokenStep(
        exchange.step, effect: exchange.effect, "\(user) has used the key \(key) for no other order.",
        witness: earlier.last?.step, subjects: exchange.request.subjects)
    }
  }

  private static let keepPolling = StepRule<RunSteps>(
    "A consumer always needs a timer, because a poll or its answer may be lost.",
    concerns: .progress(and: [.everyEventIsCountedExactlyOnce, .everyOrderIsChargedOrRefunded])
  ) { $0.lastTimerEnds }

  private static let offsetScope: StepRuleScope = .progress(
    and: Requirement.consumerStage + Requirement.dispatchStage + Requirement.choreographyStage)

  private static let commitOnlyReceived = StepRule<RunSteps>(
    "A consumer commits only what it has processed.", concerns: offsetScope
  ) { run in
    ConsumerSteps(run).commits.filter { $0.offset > $0.receivedOffset }.map { commit in
      BrokenStep(
        commit.step, effect: commit.effect,
        "This commits offset \(commit.offset) of \(commit.partition), which was read only up to offset \(commit.receivedOffset).",
        subjects: [Subject(.partition, commit.partition)])
    }
  }

  private static let persistBeforeCommit = StepRule<RunSteps>(
    "A consumer persists an event's effect before it commits the offset.",
    concerns: .only([.everyEventIsCountedExactlyOnce])
  ) { run in
    ConsumerSteps(run).commits.flatMap { commit in
      commit.newEvents.compactMap { event in
        guard !run.persists(from: event.arrival, before: .max, of: commit.step),
          let restart = run.restart(after: commit.step)
        else { return nil }
        return BrokenStep(
          commit.step, effect: commit.effect,
          "Nothing was persisted since the event of \(event.order) arrived.",
          witness: restart, subjects: [Subject(.order, event.order)])
      }
    }
  }

  private static let oneIDPerTransfer = StepRule<RunSteps>(
    "Each charge and each refund has one id of its own, also after a restart.", concerns: .safety
  ) { run in
    var earlier: [(transfer: Transfer, step: HandlerStep)] = []
    return run.messages(ServiceMessage.self).compactMap { sent in
      guard case .transfer(let new) = sent.message, !earlier.contains(where: { $0.transfer == new }) else {
        return nil
      }
      defer { earlier.append((new, sent.step)) }
      let clash = earlier.first {
        $0.transfer.id == new.id || ($0.transfer.order, $0.transfer.cents) == (new.order, new.cents)
      }
      return clash.map { old, step in
        BrokenStep(
          sent.step, effect: sent.effect,
          "\(new.id) is for \(new.cents) cents of \(new.order), and \(old.id) was for \(old.cents) cents of \(old.order).",
          witness: step, subjects: [Subject(.order, new.order)])
      }
    }
  }

  private static let oneIDPerSaga = StepRule<RunSteps>(
    "An order keeps its saga id, also after a restart.", concerns: .only([.oneSagaPerOrder])
  ) { run in
    var first: [String: (saga: String, step: HandlerStep)] = [:]
    return run.messages(ServiceMessage.self).compactMap { sent in
      guard case .perform(let action) = sent.message else { return nil }
      let known = first[action.order] ?? (action.saga, sent.step)
      first[action.order] = known
      guard known.saga != action.saga else { return nil }
      return BrokenStep(
        sent.step, effect: sent.effect,
        "\(action.order) had the saga \(known.saga), and now has \(action.saga).",
        witness: known.step, subjects: [Subject(.order, action.order)])
    }
  }

  private static let noStepAfterCompensation = StepRule<RunSteps>(
    "A saga that has begun to compensate requests no further step.", concerns: .safety
  ) { run in
    var compensations: [String: (action: SagaAction, step: HandlerStep)] = [:]
    return run.messages(ServiceMessage.self).compactMap { sent in
      if case .compensate(let action) = sent.message, compensations[action.order] == nil {
        compensations[action.order] = (action, sent.step)
      }
      guard case .perform(let action) = sent.message, let undone = compensations[action.order],
        action.step > undone.action.step
      else { return nil }
      return BrokenStep(
        sent.step, effect: sent.effect,
        "n\(sent.step.node) has already requested a compensation for \(action.order).",
        witness: undone.step, subjects: [Subject(.order, action.order)])
    }
  }
}
