import Foundation
import Runner

/// `lab test` as a person sees it: each scenario as it ends, a line that moves, failures again at the end.
public struct TestScreen: Sendable {
  /// Where the lines go: standard error when standard output is kept for a document.
  public let stream: Screen.Stream
  public let progress = ProgressLine()
  /// The week's folder as seen from the current one, with a final slash; empty inside it.
  public var weekFolder = ""

  /// The lines of more scenarios than this push a failure's screen out of sight.
  private static let scenariosInSight = 10
  private let isSilent: Bool

  public init(on stream: Screen.Stream = .output, isSilent: Bool = false) {
    self.stream = stream
    self.isSilent = isSilent
  }

  public func show(_ event: SuiteEvent) {
    switch event {
    case .stageBegan(let stage): say("\n" + paint("\(stage.id) \(stage.title.localized)", .bold))
    case .stageSkipped(let stage, let missing):
      say("\n\(stage.id) \(stage.title): skipped, because \(missing) must pass first")
    case .bonusNotBegun(let stage):
      say(
        "\n\(stage.id) \(stage.title): a bonus, not started; lab test \(stage.id) tests what you "
          + "have so far")
    case .restSkipped(_, let count, let missing):
      let rest = count == 1 ? "1 more scenario waits" : "\(count) more scenarios wait"
      say("  … " + paint("\(rest) for the function that \(missing.id) needs", .grey))
    case .previewing(let scenario): progress.begin("a quick look for failures: \(scenario.id)")
    case .failureFound: break
    case .scenarioBegan(let scenario, let seeds):
      progress.begin("  … \(scenario.id)  \(scenario.title.localized)", total: seeds)
    case .scenarioEnded(_, let result):
      say(line(for: result))
      for line in PoolTable(result)?.lines ?? [] { say(line) }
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
        "\(paint("found", .red)) \(result.scenario.id) \(result.outcome.words.localized), \("seed \(seed)".localized)"
      )
      say("  " + Screen.harmless(result.message ?? ""))
    case .scenarioEnded(let stage, let result):
      if result.scenario.id == stage.scenarios.first?.id {
        say("\n" + paint("\(stage.id) \(stage.title.localized)", .bold))
      }
      say(line(for: result, share: ", \(result.seedsFailed) of \(result.seedsRun) seeds"))
    }
  }

  /// One scenario on one line.
  ///
  /// - Parameter share: what to say after the outcome if it did not pass.
  public func line(for result: ScenarioResult, share: String = "") -> String {
    let mark =
      switch result.outcome {
      case .passed: paint("✔", .green)
      // A soak that ended before its turn came says nothing about it.
      case .skipped: "·"
      default: paint("✘", .red)
      }
    let rate =
      "\(result.seedsRun) seeds, \(result.virtualMilliseconds / 1_000) virtual s in \(Screen.seconds(result.wallMilliseconds))"
    let end = (result.outcome == .passed ? rate : result.outcome.words + share).localized
    let points = "\(result.points)/\(result.scenario.points)"
    let before = "  \(mark) \(Screen.pad(result.scenario.id, 14)) \(Screen.pad(points, 5)) "
    // A narrow terminal gets a shorter title rather than a broken line.
    let room = Screen.columns(of: stream).map { max(12, $0 - 25 - end.displayColumns - 1) }
    let whole = result.scenario.title
    let title = Screen.pad(room.map(whole.shortened(toColumns:)) ?? whole, min(room ?? 52, 52))
    return before + "\(title) " + paint(end, .grey)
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

  /// The end: the failures once more, then the points and the next step.
  ///
  /// - Parameter explained: The failure whose screen was shown during the run. A terminal gets it again if it may have scrolled away.
  public func finish(_ report: RunReport, explained: FailureStory? = nil, next: String) {
    let first = report.failures.first
    var story = first.map { FailureStory($0.result) }
    story?.failure = first?.failure
    story?.weekFolder = weekFolder
    let count = report.stages.flatMap(\.scenarios).count { $0.result.outcome != .skipped }
    if let explained, explained.scenario == story?.scenario {
      story = Screen.isTerminal(stream) && count > Self.scenariosInSight ? explained : nil
    }
    let others = report.failures.dropFirst(story == nil && count > 1 ? 0 : 1)
    if !others.isEmpty {
      say("\n" + paint(others.count == report.failures.count ? "Failures" : "Other failures", .bold))
    }
    for failure in others {
      let result = failure.result
      let what =
        result.brokenProperty.map { _ in Screen.harmless(result.shortMessage) } ?? result.outcome.words
      let look = failure.failure.map { "lab replay \($0)" } ?? ""
      say(
        "  \(Screen.pad(result.scenario.id, 14)) \(Screen.pad(what.shortened(toColumns: 44), 44)) \(look)"
          .trimmedAtEnd)
    }
    if let story { show(story) }
    let colour: Screen.Colour = report.outcome == .passed ? .green : .red
    let points = paint(report.pointsInWords, colour)
    say("\n\(points) in \(Screen.seconds(report.wallMilliseconds)), seed \(Screen.seed(report.seed))")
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

  /// The compiler's errors.
  public func show(buildErrors errors: [String]) {
    say(paint("did not build", .red))
    for error in errors {
      Screen.say(verbatim: Screen.harmless(error).locatingSources(in: weekFolder), on: stream)
    }
  }

  /// Something noticed that costs no points.
  public func warn(_ text: String) {
    say(paint("!", .yellow) + " " + Screen.harmless(text).localized.locatingSources(in: weekFolder))
  }

  public func say(_ line: String) {
    progress.erase()
    if !isSilent { Screen.say(line, on: stream) }
  }

  private func paint(_ text: String, _ colour: Screen.Colour) -> String {
    Screen.paint(text, colour, on: stream)
  }
}
