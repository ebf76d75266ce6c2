import LabKit
import Localization

/// Running a seed once more, to look inside the nodes.
extension SuiteRunner {
  /// Only the last handlers of a long run are inspected: as many as a diagram shows.
  private static let maxInspectedHandlers: Int = 12_000
  /// A stack sampled inside a system library may have none of the student's frames.
  private static let maxStackSamples: Int = 4
  /// A longer run is not drawn, so inspecting it would be wasted.
  public static let maxDrawnHandlers: Int = 1_000_000

  /// A run with its inspection added. It is returned unchanged if the inspected run ends differently.
  public func inspected(
    _ result: SeedResult, of scenario: Scenario, seed: UInt64, alterations: Alterations = .none,
    lines: LineRecording? = nil
  ) -> SeedResult {
    guard result.calls <= Self.maxDrawnHandlers, result.outcome != .nonDeterministic else { return result }
    // With a process per node, each process counts only its own handlers.
    let isTogether = !isApart && !scenario.isScattered
    // The trace of a message storm ends long before its run does.
    let first = isTogether ? max(0, min(result.calls, result.eventsSeen) - Self.maxInspectedHandlers) : 0
    let isHung = result.outcome == .hung
    let attempts = scenario.isScattered ? Self.triesOfScattered : isHung ? Self.maxStackSamples : 1
    let recorded = lines.map { lines in
      guard isTogether else { return 1...Self.maxInspectedHandlers }
      return lines.handlers(
        in: result.trace, providedNodes: GivenNodes.names(beside: scenario.program).count,
        atMost: Self.maxInspectedHandlers)
    }
    for attempt in 1...attempts {
      // The stack of optimised code may lack the student's functions.
      let again = (isHung ? unoptimised : self).forAttempt(attempt).inspect(
        scenario, seed: seed, alterations: alterations.limited(toShownPartOf: result), from: first,
        lines: recorded, expectsHang: isHung)
      guard again.outcome == result.outcome else { continue }
      if isHung, again.diagnosis == nil, attempt < attempts { continue }
      // No two runs of a scattered scenario are alike, so the inspection fits only its own trace.
      var result = scenario.isScattered ? again : result
      result.inspection = again.inspection
      if let stack = again.diagnosis { result.message = [result.message ?? "", stack].joined(by: "\n") }
      return result
    }
    // Recording slows a handler down, and makes its stack deeper.
    return lines == nil ? result : inspected(result, of: scenario, seed: seed, alterations: alterations)
  }

  /// Runs a seed in fresh processes that report their handlers, from the one with the number `first` on.
  ///
  /// - Parameter lines: The student's handlers whose lines are recorded, as each process counts them.
  public func inspect(
    _ scenario: Scenario, seed: UInt64, alterations: Alterations = .none, from first: Int = 0,
    lines: ClosedRange<Int>? = nil, expectsHang: Bool = false, usesRandomHashing: Bool = false
  ) -> SeedResult {
    let pool = makePool(usesRandomHashing: usesRandomHashing)
    pool.scrutiny = .inspection(firstHandler: first, lines: lines, expectsHang: expectsHang)
    var result = runSeed(scenario, seed, pool, recording: .traceWithSources, alterations: alterations)
    // The symbolizer would read an untrusted program outside its sandbox.
    if !mode.isSandboxed { result.inspection?.findCallers(in: pool.program, runtime: runtime) }
    return result
  }
}
