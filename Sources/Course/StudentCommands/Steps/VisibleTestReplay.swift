import Builds
import Checkers
import CourseFolder
import Curriculum
import Diagnosis
import Foundation
import LabKit
import Languages
import Localization
import Runner
import Shrinking
import Stories

/// Repeats the cluster's run of a failing visible test as a scenario, so that it gets the same explanation.
struct VisibleTestReplay {
  private let name: String
  private let step: StageStep
  private let stage: Stage
  private let suite: Suite
  private let course: Course

  init(test name: String, of step: StageStep, in stage: Stage, _ suite: Suite, _ course: Course) {
    self.name = name
    self.step = step
    self.stage = stage
    self.suite = suite
    self.course = course
  }

  /// The failure screen; nil if the test ran no cluster, met unwritten code, or cannot be repeated.
  func story(failingWith message: Text) throws -> FailureStory? {
    guard let recording = try record() else { return nil }
    let runner = try WeekBuild(suite, in: course).runner(
      seed: recording.configuration.seed,
      mode: .student(isApart: false))
    var stories: [FailureStory] = []
    // An assertion does not say which kind of property it checks, and the step rules depend on that.
    for kind in [Violation.Kind.safety, .progress] {
      guard let explanation = explanation(of: recording, violation(kind, message), runner) else { return nil }
      stories.append(explanation.story(with: try explanation.picture(in: suite)))
    }
    var story = stories.first { $0.picture?.violation.wrongStep != nil } ?? stories[0]
    story.again = nil
    story.showsRequests = true
    story.sources = course.sourceLocator(of: suite)
    story.pictureFile = try story.picture.map(FailurePictures(course: course).keepPageOfStep)
    return story
  }

  private func record() throws -> WorldRecording? {
    let file = course.hidden.appendingPathComponent("recording-\(UUID())")
    defer { try? FileManager.default.removeItem(at: file) }
    _ = try WeekBuild(suite, in: course).runVisibleTest(name, recordingTo: file)
    return try? WorldRecording(Array(Data(contentsOf: file)))
  }

  private func violation(_ kind: Violation.Kind, _ message: Text) -> Violation {
    let requirement = Requirement(
      "step-test", stage: stage.id, kind: kind, title: Text(verbatim: step.plainTitle),
      source: "step \(step.number)", sentence: "")
    let named = message.english.matches(of: /\bn([1-9])(?![0-9])/.wordBoundaryKind(.simple)).compactMap {
      Int($0.1)
    }
    return Violation(requirement, seen: message, nodes: named.map { NodeID($0) })
  }

  private func explanation(of recording: WorldRecording, _ violation: Violation, _ runner: SuiteRunner)
    -> Explanation?
  {
    let configuration = recording.configuration
    var violation = violation
    violation.nodes.removeAll { $0.number > configuration.nodes }
    let function = name.split { "/:".contains($0) }.last.map(String.init) ?? name
    guard
      let model = stage.scenarios.first(where: { $0.program == configuration.program })
        ?? stage.scenarios.first,
      let scenario = recording.scenario(function, like: model, failingWith: violation)
    else { return nil }
    let run = runner.runSeed(scenario, configuration.seed, runner.makePool())
    var result = ScenarioResult(scenario: scenario, outcome: run.outcome)
    result.failingSeed = configuration.seed
    result.message = run.message
    result.violation = run.violation
    result.nodeCount = configuration.nodes
    return Explanation(result, runner: runner, effort: .none, lines: .latest)
  }
}
