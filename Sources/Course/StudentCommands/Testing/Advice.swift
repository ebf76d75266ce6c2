import Curriculum
import Localization
import Runner
import Stories
import TestReports

/// What to do next.
enum Advice {
  /// What follows a run of a week. `isWholeWeek` says that the student named no stage, and `argument` is what
  /// makes `lab test` mean this week in the current folder.
  static func next(
    after report: RunReport, _ agenda: Agenda, isWholeWeek: Bool, argument: String, explained: FailureStory?,
    hasHints: (Stage) -> Bool
  ) -> Text {
    guard let main = report.mainFailure(explained: explained) else {
      return afterPass(report, agenda, argument: argument)
    }
    // A run of the whole week also reaches stages whose turn has not come.
    if isWholeWeek, agenda.followsSettings, !agenda.isLeftOut(report.week),
      main.result.outcome == .notImplemented,
      agenda.next(from: report.week)?.stage.scenarios.contains(where: { $0.id == main.result.scenario.id })
        != true
    {
      return afterPass(report, agenda, argument: argument)
    }
    return afterFailure(main, in: report, argument: argument, hasHints: hasHints)
  }

  private static func afterFailure(
    _ main: ScenarioReport, in report: RunReport, argument: String = "", hasHints: (Stage) -> Bool
  )
    -> Text
  {
    let failure = main.result
    let failing = report.stages.map(\.result.stage).first {
      $0.scenarios.contains { $0.id == failure.scenario.id }
    }
    // Without a number, `lab replay` takes the failure that was found first.
    let number = main.failure == report.failures.compactMap(\.failure).min() ? nil : main.failure
    let stage = failing?.id ?? failure.scenario.id
    let lacksHints = failing.map(hasHints) == false
    return switch failure.outcome {
    case .notImplemented: "Next: write it, then type: lab test\(argument)"
    case .incomplete:
      "Next: make that handler faster. lab test \(failure.scenario.id) --seeds \(failure.scenario.seeds) runs without the limit."
    case .labError where failing?.reference != nil:
      "The checks could not run to their end, which costs no points. If lab doctor finds no cause, show this message to your instructor."
    case .labError: "This is an error in lab, not in your code. Type: lab doctor"
    case .notExercised where failure.scenario.pool != nil && failure.seedsRun > 0:
      "Next: lab test \(failure.scenario.id), with all its seeds."
    case .notExercised where failure.idleSeed != nil && lacksHints:
      "Next: lab replay --step shows a run in which the situation never arose."
    case .notExercised where lacksHints:
      "Next: lab test\(argument), because another scenario may show why the situation never arose."
    case .notExercised where failure.idleSeed != nil:
      """
      Next: lab replay --step shows a run in which the situation never arose; lab hint \(stage) gives a \
      hint.
      """
    case .undecided:
      "Next: lab test \(failure.scenario.id), with new seeds. The checker could not decide this run, so it is neither a pass nor a failure."
    case .notExercised:
      """
      Next: lab test\(argument), because another scenario may show why the situation never arose; lab hint \
      \(stage) gives a hint.
      """
    case .failed where failure.failingSeed == nil:
      failing?.chart == nil
        ? "Next: lab hint \(stage) gives a hint."
        : "Next: lab chart \(stage) draws one of the runs; lab hint \(stage) gives a hint."
    case _ where lacksHints:
      number.map { "Next: lab replay \($0) shows the failing run." }
        ?? "Next: lab replay shows the failing run."
    default:
      number.map { "Next: lab replay \($0) shows the failing run; lab hint \(stage) gives a hint." }
        ?? "Next: lab replay shows the failing run; lab hint \(stage) gives a hint."
    }
  }

  /// A project has no stages and no hints.
  static func next(afterProject report: RunReport, explained: FailureStory?) -> Text {
    guard let main = report.mainFailure(explained: explained) else {
      return "Next: lab test --for 10m searches for rare bugs."
    }
    if [.notImplemented, .incomplete, .labError].contains(main.result.outcome) {
      return afterFailure(main, in: report) { _ in false }
    }
    guard let number = main.failure, main.result.outcome != .notExercised else {
      return "Next: lab read projects explains workloads and scenarios."
    }
    return "Next: lab replay \(number) shows the failing run."
  }

  private static func afterPass(_ report: RunReport, _ agenda: Agenda, argument: String) -> Text {
    guard let next = agenda.place(in: report.week) else {
      if let doubt = agenda.doubt(aboutAll: [report.week]) { return doubt }
      return agenda.followsSettings
        ? "Next: all assigned stages are done. lab submit packs them, and lab test\(argument) --for 10m searches for rare bugs."
        : agenda.afterIntroduction
          ?? "Next: every stage is done. lab test\(argument) --for 10m searches for rare bugs."
    }
    let short = report.stages.map(\.result).filter { stage in
      stage.scenarios.contains { $0.outcome == .passed && $0.seedsRun < $0.scenario.seeds }
    }.map(\.stage.id)
    guard !short.isEmpty else { return next.invitation }
    let advice = Stage.shortRunAdvice(for: short)
    return short.contains(next.stage.id) ? advice : advice + "\n" + next.invitation
  }
}

extension Advice {
  /// Nil unless a handler has hung only in unoptimised code.
  static func onUnconfirmedHang(_ result: ScenarioResult) -> Text? {
    guard result.isUnconfirmedHang else { return nil }
    return "If that handler is only slow, optimised code may pass: lab test \(result.scenario.id)"
  }
}
