import Checkers

/// Whether sagas go forward step by step, go back in reverse order, and end wholly done or wholly undone: judged by what
/// happens at those who take part (Garcia-Molina and Salem, "Sagas", SIGMOD 1987; Richardson, "Microservices Patterns", 2018,
/// chapter 4).
public struct SagaRules: Hashable, Sendable {
  /// What happens to a step.
  public enum Effect: Sendable {
    /// It is being done.
    case begun
    case done
    /// It is not done, and never will be.
    case refused
    /// It was done, and is no more.
    case undone
    /// It had not been done, and will not be any more.
    case blocked
    /// It was to be undone, which nobody can.
    case cannotBeUndone
  }

  private struct Saga: Hashable, Sendable {
    let order: String
    /// The last effect on each step that there was one on.
    var steps: [Effect?]
    var begun: Set<Int> = []
  }

  /// The names of the steps, in their order.
  public let steps: [String]
  /// The first step that cannot be undone.
  public let pivot: Int
  /// Whether no message is lost or late and nobody falls: then nothing need be undone that was never asked for.
  public let isCalm: Bool
  private var sagas: [String: Saga] = [:]
  /// The saga of each order.
  private var ids: [String: String] = [:]

  public init(steps: [String], pivot: Int, isCalm: Bool) {
    self.steps = steps
    self.pivot = pivot
    self.isCalm = isCalm
  }

  // MARK: As it happens

  /// Takes note of an effect, in the order in which they happen at all who take part.
  ///
  /// - Throws: the rule that it breaks.
  public mutating func note(_ effect: Effect, step: Int, saga id: String, order: String) throws(Violation) {
    if let other = ids[order], other != id {
      throw Violation(
        .oneSagaPerOrder,
        seen:
          "Order \(order) has two sagas, \(other) and \(id). The second one reached its \(steps[step]) step.",
        subjects: [Subject(.order, order), Subject(.transaction, id), Subject(.transaction, other)])
    }
    var saga = sagas[id] ?? Saga(order: order, steps: Array(repeating: nil, count: steps.count))
    switch effect {
    case .begun:
      try requireTheOneBefore(step, saga)
      saga.begun.insert(step)
      // One that was put off begins again.
      saga.steps[step] = .begun
    case .done, .refused: saga.steps[step] = effect
    case .undone, .blocked:
      try requireTheLaterOnes(step, saga)
      if effect == .blocked, isCalm, !saga.begun.contains(step) {
        throw Violation(
          .onlyRequestedStepsAreCompensated,
          seen: """
            A compensation was requested for the \(steps[step]) step of \(order), but that step was never \
            requested.
            """,
          subjects: [Subject(.order, order)])
      }
      saga.steps[step] = effect
    case .cannotBeUndone:
      throw Violation(
        .irreversibleStepsAreNotCompensated,
        seen: """
          A compensation was requested for the \(steps[step]) step of \(order), which cannot be \
          compensated. Retry this step until it succeeds or fails.
          """,
        subjects: [Subject(.order, order)])
    }
    sagas[id] = saga
    ids[order] = id
  }

  private func saga(of order: String) -> Saga? { ids[order].flatMap { sagas[$0] } }

  private func requireTheOneBefore(_ step: Int, _ saga: Saga) throws(Violation) {
    guard step > 0, saga.steps[step - 1] != .done else { return }
    throw Violation(
      .sagaStepsRunInOrder,
      seen: """
        The \(steps[step]) step of \(saga.order) started while the preceding \(steps[step - 1]) step was \
        not done (state: \(words(saga.steps[step - 1]))).
        """,
      subjects: [Subject(.order, saga.order)])
  }

  private func requireTheLaterOnes(_ step: Int, _ saga: Saga) throws(Violation) {
    if step < pivot, saga.steps[pivot] == .done {
      throw Violation(
        .noCompensationAfterThePivot,
        seen: """
          The \(steps[step]) step of \(saga.order) was compensated after the pivot, the \(steps[pivot]) \
          step, was done. The pivot cannot be undone.
          """,
        subjects: [Subject(.order, saga.order)])
    }
    for later in steps.indices.dropFirst(step + 1) {
      switch saga.steps[later] {
      case nil, .refused, .undone, .blocked, .cannotBeUndone: continue
      case .begun, .done:
        throw Violation(
          .compensationsRunInReverseOrder,
          seen: """
            The \(steps[step]) step of \(saga.order) was compensated before the later \(steps[later]) step \
            (state: \(words(saga.steps[later]))).
            """,
          subjects: [Subject(.order, saga.order)])
      }
    }
  }

  // MARK: What is told

  /// Judges what somebody is told now: that the order is done, or that nothing is left of it.
  public func checkTold(completed: Bool, order: String) -> Verdict {
    let saga = saga(of: order)
    for step in steps.indices {
      let state = saga?.steps[step] ?? nil
      let isRight =
        switch state {
        case .done: completed
        case .begun: false
        case nil, .refused, .undone, .blocked, .cannotBeUndone: !completed
        }
      guard !isRight else { continue }
      return .violated(
        Violation(
          .reportedOutcomeMatchesTheSteps,
          seen: """
            Order \(order) was reported as \(completed ? "completed" : "cancelled"), which contradicts its \
            \(steps[step]) step (state: \(words(state))).
            """,
          subjects: [Subject(.order, order)]))
    }
    return .holds
  }

  // MARK: In the end

  /// Judges an order when all has ended.
  public func checkEnd(of order: String) -> Verdict {
    guard let saga = saga(of: order) else { return .holds }
    let done = steps.indices.filter { saga.steps[$0] == .done }
    guard !done.isEmpty, done.count < steps.count,
      let missing = steps.indices.first(where: { !done.contains($0) })
    else { return .holds }
    return .violated(
      Violation(
        .sagaIsAllOrNothing,
        seen: """
          At the end of the run, the \(steps[done[0]]) step of \(order) is done, but its \(steps[missing]) \
          step is not (state: \(words(saga.steps[missing]))).
          """,
        subjects: [Subject(.order, order)]))
  }

  /// Whether all of an order's steps are done, or none is done or in progress.
  package func isSettled(_ order: String) -> Bool {
    [true, false].contains { checkTold(completed: $0, order: order) == .holds }
  }

  /// The orders that anything happened to, sorted.
  public var orders: [String] { ids.keys.sorted() }

  /// How far an order has come.
  public func words(of order: String) -> Text {
    guard let saga = saga(of: order), let last = saga.steps.lastIndex(where: { $0 != nil }) else {
      return "no step has started"
    }
    return steps[...last].indices.map { "\(steps[$0]): \(words(saga.steps[$0]))" }.joined(by: ", ")
  }

  private func words(_ effect: Effect?) -> Text {
    switch effect {
    case nil: "not started"
    case .begun: "in progress"
    case .done: "done"
    case .refused: "refused"
    case .undone: "compensated"
    case .blocked: "blocked before it was done"
    case .cannotBeUndone: "cannot be compensated"
    }
  }
}
