import CourseFolder
import Curriculum
import Localization
import ProgressDatabase
import Runner
import TestReports

/// How `lab test` follows a student who uses `lab next`.
extension TestRun {
  /// Moves past the steps whose scenarios have passed in this run. Only a whole stage passes a visible test that did not run.
  func advanceSteps(after report: RunReport) throws {
    let store = try ProgressStore(file: course.database)
    // Oldest first, so that the positions which move keep their order.
    for position in try store.stepPositions().reversed() {
      guard let result = report.stages.map(\.result).first(where: { $0.stage.id == position.stage }) else {
        continue
      }
      let passed = result.scenarios.filter {
        $0.outcome == .passed && $0.seedsRun >= $0.scenario.seeds
      }.map(\.scenario.id)
      let steps = try Handout(suite, course.language).steps(result.stage)
      let hasStagePassed = result.stage.scenarios.allSatisfy { passed.contains($0.id) }
      let done = steps.dropFirst(position.number - 1).prefix { step in
        let scenarios = step.check.scenarios
        return hasStagePassed || !scenarios.isEmpty && scenarios.allSatisfy { passed.contains($0.id) }
      }
      guard let last = done.last else { continue }
      try store.recordStep(
        last.number < steps.count ? last.number + 1 : nil, of: steps.count, stage: position.stage)
    }
  }

  /// The screen's last line, if the failure is in a stage whose steps the student is following.
  func stepAdvice(on failure: ScenarioResult, _ agenda: Agenda) throws -> Text? {
    let id = failure.scenario.id
    guard let stage = suite.stages.first(where: { $0.scenarios.contains { $0.id == id } }),
      let position = agenda.entry(for: stage.id)?.position, failure.outcome != .labError
    else { return nil }
    let steps = try Handout(suite, course.language).steps(stage)
    if let step = steps.first(where: { $0.check.includes(id, seed: failure.failingSeed) }),
      step.number > position.number
    {
      return
        "This run need not pass before step \(step.number). You are on \(position.text): lab next \(stage.id)"
    }
    return failure.outcome == .notImplemented ? agenda.entry(for: stage.id)?.invitation : nil
  }
}
