import Checkers
import LabKit
import Runner

extension CallDescriptions {
  func hasStepRules(for program: String) -> Bool { Self.stepRules[program] != nil }

  func brokenSteps(in run: RunSteps) -> [BrokenStep] {
    Self.stepRules[run.program, default: []].flatMap { $0.brokenSteps(in: run) }
  }

  /// By program. The other checkers of breakers and proxies follow each step themselves.
  private static let stepRules: [String: [StepRule<RunSteps>]] = [
    "breaker": [callHasTimer, callNumberIsFree],
    "proxy": [callNumberIsFree],
    "bank": [abortedHasNoEffect, persistTransfer],
  ]

  private static let callHasTimer = StepRule<RunSteps>(
    "A call needs a timer for its timeout.", concerns: .progress()
  ) {
    $0.requestsWithoutTimer { (_: CallerRequest) in [] }
  }

  private static let callNumberIsFree = StepRule<RunSteps>(
    "A call's number must differ from those of all calls that may still be answered.",
    concerns: .only([.replyMatchesOutcome, .serviceReplyPassedOn])
  ) { run in
    var earlier: [[Int]: (question: String, step: HandlerStep)] = [:]
    var broken: [BrokenStep] = []
    for sent in run.messages(CallMessage.self) where run.isOwn(sent.step) {
      guard let (question, number) = sent.message.questionAndNumber,
        let old = earlier.updateValue(
          (question, sent.step), forKey: [sent.step.node, sent.receiver, number]),
        old.question != question, let restart = run.restart(after: old.step), restart.index <= sent.step.index
      else { continue }
      broken.append(
        BrokenStep(
          sent.step, effect: sent.effect,
          "n\(sent.step.node) used the number \(number) before its restart too.", witness: old.step,
          subjects: [Subject(.request, question)]))
    }
    return broken
  }

  private static let abortedHasNoEffect = StepRule<RunSteps>(
    "A request that is reported as aborted must never take effect.", concerns: .safety
  ) { run in
    let bank = BankSteps(run)
    return bank.exchanges.filter { $0.reply == .aborted }.compactMap { aborted in
      bank.firstReply(showing: aborted.request).map { proof in
        BrokenStep(
          aborted.step, effect: aborted.effect,
          "Another reply shows the effect of this request: \(aborted.request.operation.message).",
          witness: proof, subjects: aborted.request.operation.accounts.map { Subject(.account, $0) })
      }
    }
  }

  private static let persistTransfer = StepRule<RunSteps>(
    "A node persists a result before it acknowledges it.", concerns: .safety
  ) {
    $0.unpersistedReplies { (request: BankRequest, reply: BankReply) in
      reply == .done && !request.operation.balanceChanges.isEmpty
        ? request.operation.accounts.map { Subject(.account, $0) } : nil
    }
  }
}

extension CallMessage {
  fileprivate var questionAndNumber: (String, Int)? {
    switch self {
    case .ask(let question, let number): (question, number)
    case .pass(let call, let number): (call.question, number)
    case .answer, .refusal, .failure, .busy, .givenUp: nil
    }
  }
}
