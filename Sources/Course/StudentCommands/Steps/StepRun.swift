import CourseFolder
import Curriculum
import Languages
import ProgressDatabase
import Runner
import TerminalOutput
import TestReports

/// One `lab next`: finds the first step of a stage that does not pass, records it, and shows it.
package struct StepRun {
  /// How it ended.
  package enum Ending {
    case didNotBuild
    /// `state` is a few words for the status line of watch mode.
    case open(state: Text, StepChecker.Finding)
    case done
  }

  /// The course folder and week, and the settings that it shares with `lab test`.
  var test: TestRun
  var stage: Stage
  let screen = TestScreen()
  /// Whether to show the check's failure in full, instead of the step.
  package var explains: Bool = false
  /// Whether a line of keys follows, which replaces the line of commands.
  var isWatched: Bool = false

  /// Creates the run of a stage. One without steps is checked as a whole.
  package init(_ stage: Stage, like test: TestRun) {
    self.stage = stage
    self.test = test
  }

  private var view: StepScreen {
    StepScreen(stage: stage, suite: test.suite, course: test.course, isImplied: test.isImplied)
  }

  /// Builds and checks the student's code.
  package func perform() throws -> Ending {
    let course = test.course
    for line in try course.bringUpToDate() { Screen.note(line) }
    let listed = try Handout(test.suite, course.language).steps(stage)
    let steps = listed.isEmpty ? [StageStep(whole: stage)] : listed
    let store = try ProgressStore(file: course.database)
    let reachedStep = try store.stepPosition(in: stage.id)?.number ?? 1
    defer { test.didFinish() }
    let findings: Findings?
    do { findings = try check(steps, reachedStep: reachedStep) } catch let failure as BuildFailure {
      LastFailure(buildErrors: [failure.text], of: test.suite).save(test.suite, in: course)
      view.show(failure)
      for line in LostFiles(of: test.suite, in: course)?.lines ?? [] { Screen.say(line) }
      return .didNotBuild
    }
    guard let findings else {
      try store.recordStep(nil, of: steps.count, stage: stage.id)
      LastFailure.remove(afterPassing: stage.scenarios, of: test.suite, in: course)
      view.showDone(next: try test.currentAgenda())
      return .done
    }
    if let ending = try showDamage(in: findings, store) { return ending }
    if findings.hasCrashed, try test.currentAgenda().status(of: stage)?.hasEverPassed == true {
      return try showCrashOfPassedStage(findings.first, store)
    }
    if !listed.isEmpty { try store.recordStep(findings.first.step.number, of: steps.count, stage: stage.id) }
    let position = listed.isEmpty ? nil : try store.stepPosition(in: stage.id)
    view.lastFailure(findings.first, at: position).save(test.suite, in: course)
    view.showPassed(steps.prefix(findings.first.step.number - 1).dropFirst(reachedStep - 1).map(\.number))
    view.showSampled(findings.sampledSteps)
    if explains {
      try explain(findings.first)
    } else {
      view.show(findings.first, at: position)
      view.showEarlierPass(try store.lastPassingVersion(week: test.suite.week, stage: stage.id), at: position)
      if !isWatched { view.showCommands(after: findings.first.failure) }
    }
    return .open(state: position?.text ?? Text(verbatim: stage.id), findings.first)
  }

  /// The first step that meets a crash rarely has its cause, so no step is shown or recorded.
  private func showCrashOfPassedStage(_ finding: StepChecker.Finding, _ store: ProgressStore) throws -> Ending
  {
    view.lastFailure(finding, at: nil).save(test.suite, in: test.course)
    if explains {
      try explain(finding)
    } else {
      view.showVerdict(finding.failure)
      view.showEarlierPass(try store.lastPassingVersion(week: test.suite.week, stage: stage.id), at: nil)
      if !isWatched { view.showCommands(after: finding.failure) }
    }
    return .open(state: Text(verbatim: stage.id), finding)
  }

  /// Shows a lost file or a broken prerequisite. The step that fails because of it would mislead, so it is not recorded.
  private func showDamage(in findings: Findings, _ store: ProgressStore) throws -> Ending? {
    let lost = findings.hasCrashed ? LostFiles(of: test.suite, in: test.course) : nil
    guard lost != nil || findings.regression != nil else { return nil }
    let finding =
      findings.regression.map { (StageStep(whole: $0.stage), .scenario($0.result)) } ?? findings.first
    view.lastFailure(finding, at: nil).save(test.suite, in: test.course)
    if lost == nil, let broken = findings.regression?.stage { view.showRegression(of: broken) }
    if explains { try explain(finding) } else { view.showVerdict(finding.failure) }
    for line in lost?.lines ?? [] { Screen.say(line) }
    if lost == nil, !explains, !isWatched, let broken = findings.regression?.stage {
      let pass = try store.lastPassingVersion(week: test.suite.week, stage: broken.id)
      view.showCommands(afterRegressionOf: broken, hasStoredPass: pass != nil)
    }
    return .open(state: Text(verbatim: stage.id), finding)
  }

  /// Shows all that is known about a check's failure.
  func explain(_ finding: StepChecker.Finding) throws {
    switch finding.failure {
    case .scenario(let result):
      var run = test
      run.names = [result.scenario.id]
      run.baseSeed = result.failingSeed ?? StepChecker.baseSeed
      run.seeds = result.failingSeed == nil ? nil : 1
      run.isQuick = result.isUnconfirmedHang
      _ = try run.perform(on: screen)
    case .visibleTest(let name, let message):
      let replay = VisibleTestReplay(test: name, of: finding.step, in: stage, test.suite, test.course)
      view.showInFull(finding.failure, story: try replay.story(failingWith: message))
    case .missingTest: view.showInFull(finding.failure, story: nil)
    }
  }
}
