import Checkers

extension Trial {
  /// Whether to judge the history after another answer, so that the run ends where it first contradicts itself.
  public func judgesAfterAnswer() -> Bool {
    guard alterations.judgesEarly else { return false }
    shrinking.answers += 1
    guard alterations.judgesSparsely != true || shrinking.answers >= shrinking.nextJudgedAnswer else {
      return false
    }
    shrinking.nextJudgedAnswer = shrinking.answers + shrinking.answers / 8
    return true
  }

  /// Runs `body`, which demands something that must hold whatever the scenario did before. None of its steps is left out,
  /// and what breaks in it breaks in a smaller run for the same reason.
  public func always<Result>(_ body: () throws -> Result) throws -> Result {
    let before = shrinking.isKeepingEverything
    shrinking.isKeepingEverything = true
    defer { shrinking.isKeepingEverything = before }
    do { return try withoutHandOver(body) } catch {
      // Progress and budgets may be measured on the work that was skipped.
      shrinking.isUnconditional = !shrinking.hasSkippedFinalWork || (error as? Violation)?.kind == .safety
      throw error
    }
  }

  /// Runs the final audit, unless the program has ended in an optional feature.
  package func auditing(_ audit: () throws -> Void) throws {
    guard !hasEndedProgram else { return }
    // Every run has the audit's crashes, so they say nothing about what the scenario covers.
    let recorder = coverageRecorder.take()
    defer { coverageRecorder = recorder }
    try always(audit)
  }

  /// Runs `body`, which waits for what correct nodes bring about in that time if nothing is broken, whatever the scenario did
  /// before. If nothing was, and `body` throws, it throws in a smaller run for the same reason.
  public func awaitingProgress<Result>(_ body: () throws -> Result) throws -> Result {
    let (begin, firstStep) = (nowMicroseconds, shrinking.steps.count)
    do { return try body() } catch {
      if wholeness.lasts(since: begin), shrinking.lastChangedStep < firstStep {
        shrinking.isUnconditional = true
      }
      throw error
    }
  }

  /// Whether the scenario's next step is taken; it asks for steps that are not faults, boots or requests of this trial.
  /// Steps within `always` are taken and not counted.
  public func takes(_ step: Step) -> Bool {
    if shrinking.isKeepingEverything { return true }
    shrinking.steps.append(step)
    guard alterations.leftOut.contains(shrinking.steps.count - 1) else { return true }
    shrinking.lastChangedStep = shrinking.steps.count - 1
    return false
  }

  /// Whether the next fault is injected. Shrinking can remove all faults of one kind.
  public func takesFault(_ kind: FaultKind) -> Bool {
    if shrinking.isKeepingEverything { return true }
    guard alterations.leftOutFaults?.contains(kind) != true else {
      shrinking.lastChangedStep = shrinking.steps.count
      shrinking.steps.append(.fixed)
      return false
    }
    guard takes(.fault) else { return false }
    shrinking.faultKinds.insert(kind)
    return true
  }

  /// Whether the next request is made. Shrinking can remove all requests about one subject, such as a client or a key.
  public func takesRequest(about names: @autoclosure () -> [String]) -> Bool {
    guard let leftOut = alterations.leftOutSubjects, !shrinking.isKeepingEverything else {
      return takes(.request)
    }
    let names = names()
    guard leftOut.isDisjoint(with: names) else {
      shrinking.steps.append(.fixed)
      return false
    }
    guard takes(.request) else { return false }
    shrinking.subjects += names.filter { shrinking.knownSubjects.insert($0).inserted }
    return true
  }

  /// How long clients do random work next. Unlike a wait, shrinking may skip it in the final phase too.
  public func working(_ milliseconds: Int) -> Int {
    guard shrinking.isKeepingEverything, alterations.skipsFinalWork == true else {
      return waiting(milliseconds)
    }
    shrinking.hasSkippedFinalWork = true
    return 0
  }

  /// Like `waiting`, for a wait on whose length no check depends. Shrinking may shorten it even within `always`.
  package func waitingAnyLength(_ milliseconds: Int) -> Int {
    let before = shrinking.isKeepingEverything
    shrinking.isKeepingEverything = false
    defer { shrinking.isKeepingEverything = before }
    return waiting(milliseconds)
  }

  /// How long the scenario's next step waits: a smaller run may wait a shorter time than the scenario wants.
  public func waiting(_ milliseconds: Int) -> Int {
    guard takes(.wait) else { return 0 }
    guard !shrinking.isKeepingEverything else { return milliseconds }
    let divisor = (alterations.waitDivisor ?? 1) * (alterations.shortened[shrinking.steps.count - 1] ?? 1)
    if divisor > 1 { shrinking.lastChangedStep = shrinking.steps.count - 1 }
    return milliseconds / max(1, divisor)
  }
}
