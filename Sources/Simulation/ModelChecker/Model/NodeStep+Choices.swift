@_spi(Checker) import LabKit

/// Which steps a search offers at a node.
extension NodeStep {
  /// Enough for a timeout of 2 s in ticks of 5 ms.
  private static let maxFirings: Int = 400
  /// How many equal retries a wait for a timeout may have.
  private static let maxRetries: Int = 60

  /// The step with one more handler or, if `crashes`, one step for each place in that handler where a crash matters.
  ///
  /// Those are the places right before a persist. Elsewhere, a crash is like one between handlers after which some messages are lost.
  func steps(handling event: HandlerCall.Event, crashes: Bool) throws -> [NodeStep] {
    var whole = self
    try whole.handle(event)
    guard crashes else { return [whole] }
    return try whole.actions.indices.compactMap { index in
      guard case .persist = whole.actions[index], whole.actions[..<index].contains(where: \.outlivesCrash)
      else { return nil }
      var interrupted = self
      try interrupted.handle(event, effectsBeforeCrash: index)
      return interrupted
    }
  }

  /// The steps in which time passes at the node: up to the next firing that others can notice and, if the later ones only repeat
  /// its messages, up to the first that does something else. So a design that counts ticks needs no more steps than any other.
  ///
  /// With `showsFields`, invariants read the node's fields, so the first firing that only changes those is a step too.
  func timerSteps(crashes: Bool, showsFields: Bool) throws -> [NodeStep] {
    let all = try state.dueTimers.flatMap { first in
      try noticeableFirings(startingWith: first, showsFields: showsFields).flatMap {
        try $0.before.steps(handling: .timer(name: $0.timer), crashes: crashes)
      }
    }
    // Once the program has ended, no other step can be checked.
    return all.first(where: \.hasEndedProgram).map { [$0] } ?? all
  }

  private func noticeableFirings(startingWith first: String, showsFields: Bool) throws -> [(
    before: NodeStep, timer: String
  )] {
    var firings: [(before: NodeStep, timer: String)] = []
    var silentChange: (before: NodeStep, timer: String)?
    var (step, next, repeated, retries): (NodeStep, String?, [Envelope]?, Int) = (self, first, nil, 0)
    while let timer = next, step.events.count < Self.maxFirings, retries < Self.maxRetries {
      let before = step
      try step.handle(.timer(name: timer))
      let onlySends = step.observed.isEmpty && step.state.disk == state.disk && !step.hasEndedProgram
      if onlySends, step.sent.isEmpty {
        if step.state.value != state.value { silentChange = silentChange ?? (before, timer) }
      } else if onlySends, step.sent == repeated {
        retries += 1
      } else {
        // After one firing that is not repeated, the next is a step of its own.
        if repeated == nil || retries > 0 || step.hasEndedProgram { firings.append((before, timer)) }
        guard onlySends, repeated == nil else { break }
        repeated = step.sent
      }
      (step.sent, next) = ([], step.state.dueTimers.first)
    }
    return firings.isEmpty || showsFields ? [silentChange].compactMap(\.self) + firings : firings
  }
}

extension HandlerReport.Action {
  fileprivate var outlivesCrash: Bool {
    switch self {
    case .send, .persist, .reply, .output: true
    case .setTimer, .cancelTimer: false
    }
  }
}
