import Curriculum
import Foundation
import Runner
import Stories
import TerminalOutput

/// `lab test` as a person sees it: each scenario as it ends, a line that moves, failures again at the end.
public struct TestScreen: Sendable {
  /// Where the lines go: standard error when standard output is kept for a document.
  public let stream: Screen.Stream
  public let progress = ProgressLine()
  /// Makes the paths of source files work from the current folder.
  public var sources = SourceLocator()

  private static let minTitleColumns: Int = 12

  private let isSilent: Bool

  public init(on stream: Screen.Stream = .output, isSilent: Bool = false) {
    self.stream = stream
    self.isSilent = isSilent
  }

  public func show(_ event: SuiteEvent) {
    switch event {
    case .stageBegan(let stage): say("\n" + paint("\(stage.id) \(stage.title)", .bold))
    case .stageSkipped(let stage, let missing):
      say("\n\(stage.id) \(stage.title): skipped, because \(missing) must pass first")
    case .bonusNotBegun(let stage):
      say(
        "\n\(stage.id) \(stage.title): a bonus, not started; lab test \(stage.id) tests what you have so far")
    case .restSkipped(_, let count, let missing):
      let rest: Text =
        count == 1
        ? "1 more scenario waits for the function that \(missing.id) needs"
        : "\(count) more scenarios wait for the function that \(missing.id) needs"
      show(indented: "… " + rest, .grey)
    case .previewing(let scenario): progress.begin("a quick look for failures: \(scenario.id)")
    case .failureFound: break
    case .scenarioBegan(let scenario, let seeds):
      progress.begin("  … \(scenario.id)  \(scenario.title)", total: seeds)
    case .scenarioEnded(_, let result):
      say(line(for: result))
      for line in PoolTable(result)?.lines ?? [] { say(Text(verbatim: line)) }
      if let missed = result.missedSituation { show(indented: missed, .grey) }
      if let remark = result.namedRemark { warn(remark) }
    }
  }

  public func show(_ event: Soak.Event) {
    switch event {
    case .scenarioBegan(let scenario, let round):
      progress.begin("  … round \(round + 1)  \(scenario.id)", total: scenario.seeds)
    case .found(_, let result):
      let seed = result.failingSeed.map(Screen.seed) ?? "-"
      say(
        "\(paint("found", .red)) \(result.scenario.id) \(result.outcomeText), " + "seed \(seed)"
      )
      show(indented: result.message ?? "")
    case .scenarioEnded(let stage, let result):
      if result.scenario.id == stage.scenarios.first?.id {
        say("\n" + paint("\(stage.id) \(stage.title)", .bold))
      }
      say(line(for: result, share: ", \(result.seedsFailed) of \(result.seedsRun) seeds"))
    }
  }

  /// One scenario on one line.
  ///
  /// - Parameter share: what to say after the outcome if it did not pass.
  public func line(for result: ScenarioResult, share: Text = "") -> Text {
    let mark: Text =
      switch result.outcome {
      case .passed: paint("✔", .green)
      // A soak that ended before its turn came says nothing about it.
      case .skipped: "·"
      default: paint("✘", .red)
      }
    let rate: Text =
      "\(result.seedsRun) seeds, \(result.virtualMilliseconds / 1_000) virtual s in \(Screen.seconds(result.wallMilliseconds))"
    var end =
      result.outcome == .passed ? rate : result.isPostponed ? "passed before" : result.outcomeText + share
    let points =
      (result.isPostponed || result.isProvisional ? "–" : "\(result.points)") + "/\(result.scenario.points)"
    let label =
      result.scenario.isSelfChecked
      ? Screen.pad(verbatim: result.scenario.id, 20)
      : Screen.pad(verbatim: result.scenario.id, 14) + " " + Screen.pad(verbatim: points, 5)
    // A narrow terminal gets a shorter title, and then no times, rather than a broken line.
    let free = Screen.columns(of: stream).map { $0 - label.displayColumns - 6 }
    if let free, result.outcome == .passed, free - end.localized.displayColumns < Self.minTitleColumns {
      end = "\(result.seedsRun) seeds"
    }
    let room = free.map { max(1, $0 - end.localized.displayColumns) }
    let whole = result.scenario.title
    let title = Screen.pad(
      verbatim: room.map(whole.shortened(toColumns:)) ?? whole.localized, min(room ?? 52, 52))
    return "  \(mark) \(label) \(title) " + paint(end, .grey)
  }

  /// Names a failure as soon as it is known. Its details wait for the screen, which describes the shrunk run.
  public func announce(_ failure: ScenarioResult) {
    guard !isSilent else { return }
    progress.erase()
    let rule = Screen.harmless(failure.requirement?.heading ?? failure.outcomeText)
    let lines = StoryLine.wrapped(
      "A failure in \(failure.scenario.id): \(rule)", columns: Screen.storyColumns(on: .error), atMost: 2)
    Screen.say(lines, on: .error)
  }

  /// Says how to see the prints of a run that passed, if it had any.
  public func pointOutPrints(of report: RunReport) {
    let results = report.stages.flatMap(\.result.scenarios)
    guard report.outcome == .passed, let scenario = results.first(where: \.hasPrinted)?.scenario else {
      return
    }
    say(
      "\n"
        + paint(
          "A passing run hides what your code prints. To see it: lab test \(scenario.id) --prints", .grey))
  }

  /// The end: the other failures, one failure's screen, the points and the next step.
  ///
  /// - Parameter explained: The screen; nil to describe the first failure without a run.
  public func finish(_ report: RunReport, explained: FailureStory? = nil, next: Text) {
    let main = report.mainFailure(explained: explained)
    var story = main.map { FailureStory($0.result) }
    story?.failure = main?.failure
    story?.sources = sources
    story = explained ?? story
    let others = report.failures.filter { $0.result.scenario.id != main?.result.scenario.id }
    if report.stages.flatMap(\.scenarios).contains(where: \.result.isPostponed) {
      let text: Text =
        "What passed before keeps its points, and runs in full once the failure is fixed, or with --all."
      say("\n" + paint(text, .grey))
    }
    if !others.isEmpty { say("\n" + paint("Other failures", .bold)) }
    for failure in others {
      let result = failure.result
      let what =
        result.requirement.map { _ in Screen.harmless(result.shortMessage) } ?? result.outcomeText
      let look = failure.failure.map { "lab replay \($0)" } ?? ""
      let id = Screen.pad(verbatim: result.scenario.id, 14)
      let room = max(1, min(48, (Screen.columns(of: stream) ?? .max) - id.displayColumns - look.count - 4))
      let line = TableLayout(widths: [0, room]).line([id, what.shortened(toColumns: room), look])
      say(Text(verbatim: "  " + line))
    }
    if let story { show(story) }
    let colour: Screen.Colour = report.outcome == .passed ? .green : .red
    let points = paint(report.pointsInWords, colour) + report.keptPointsInWords
    if story == nil { say("") }
    say("\(points) in \(Screen.seconds(report.wallMilliseconds)), seed \(Screen.seed(report.seed))")
    say(next)
  }

  /// A failure's screen.
  public func show(_ story: FailureStory) {
    show([StoryLine()] + story.lines(columns: Screen.storyColumns(on: stream)))
  }

  /// Lines that are ready to be read.
  public func show(_ lines: [StoryLine]) {
    progress.erase()
    if !isSilent { Screen.say(lines, on: stream) }
  }

  private func show(indented text: Text, _ colour: Screen.Colour? = nil) {
    let lines = Screen.wrapped("  " + Screen.harmless(text), on: stream)
    say(colour.map { paint(lines, $0) } ?? lines)
  }

  /// The compiler's errors.
  public func show(buildErrors errors: [String]) {
    say(paint("did not build", .red))
    for error in errors {
      let quoted = sources.quoting(in: Screen.harmless(error), columns: Screen.storyColumns(on: stream))
      Screen.say(Text(verbatim: sources.locating(in: quoted)), on: stream)
    }
  }

  /// Something noticed that costs no points.
  public func warn(_ text: Text) {
    say(
      paint("!", .yellow) + " " + Screen.harmless(text).mappingValues(sources.locating))
  }

  public func say(_ line: Text) {
    progress.erase()
    if !isSilent { Screen.say(line, on: stream) }
  }

  private func paint(_ text: Text, _ colour: Screen.Colour) -> Text {
    Screen.paint(text, colour, on: stream)
  }
}
