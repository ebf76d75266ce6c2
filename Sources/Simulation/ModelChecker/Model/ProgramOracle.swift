@_spi(Checker) import LabKit
import Localization
@_spi(Checker) import Runner

/// A reason why a search cannot continue.
struct SearchStopped: Error {
  let reason: Text
}

/// Asks the student's program what its handlers do, once per state and event.
final class ProgramOracle {
  /// What a node reports in a state.
  struct Claims {
    var log: TraceRecord?
    var status: TraceRecord?
  }

  private let trial: Trial
  private var reports: [HandlerCall: HandlerReport] = [:]
  private(set) var claims: [Int: Claims] = [:]
  /// How the program ended, if it has.
  private(set) var trouble: ProgramTrouble?

  var handlerCalls: Int { reports.count }

  init(_ trial: Trial) { self.trial = trial }

  /// Nil if the program has ended.
  func report(for call: HandlerCall) throws -> HandlerReport? {
    if let known = reports[call] { return known }
    guard let report: HandlerReport = try ask(.step, call) else { return nil }
    switch report.problem {
    case .classInstance(let type):
      throw SearchStopped(
        reason:
          "A node holds an instance of the class \(Text(fromProgram: type)), so its states cannot be copied. Make that a struct."
      )
    case .ignoredField(let path):
      throw SearchStopped(
        reason:
          "Two states of a node are equal by `==`, but differ in \(Text(fromProgram: path)), so the search would miss states. Remove your own `==`."
      )
    case nil: break
    }
    var reader = TraceReader()
    try reader.read(report.claims ?? []) { _, record in
      if case .log = record { claims[report.state, default: Claims()].log = record }
      if case .status = record { claims[report.state, default: Claims()].status = record }
    }
    reports[call] = report
    return report
  }

  /// The invariants' new memory; nil if one does not hold, or if the program has ended.
  func memory(after call: InvariantCall) throws -> Int? {
    let answer: Int?? = try ask(.invariants, call)
    return answer ?? nil
  }

  private func ask<Answer: Decodable>(_ query: ExplorationQuery, _ argument: some Encodable) throws -> Answer?
  {
    guard trouble == nil else { return nil }
    do { return .some(try trial.ask(explorer: query, argument)) } catch let ended as ProgramTrouble {
      trouble = ended
      return nil
    }
  }
}
