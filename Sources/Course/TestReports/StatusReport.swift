import Curriculum
import Platform
import ProgressDatabase
import Runner
import SharedRecords
import TerminalOutput

/// Where a student stands.
public struct StatusReport: Sendable {
  public struct Week: Sendable {
    public let suite: Suite
    public let stages: [StageStatus]
    /// The points of the required stages in this course, in hundredths.
    public var hundredths: Int { stages.filter { !$0.worth.isBonus }.reduce(0) { $0 + $1.hundredths } }
    /// The points of the bonus stages, in hundredths.
    public var bonusHundredths: Int { stages.filter(\.worth.isBonus).reduce(0) { $0 + $1.hundredths } }

    /// What the required stages, or the bonus stages, are worth in this course.
    package func maxPoints(isBonus: Bool) -> Int {
      stages.filter { $0.worth.isBonus == isBonus }.reduce(0) { $0 + $1.worth.points }
    }

    /// The first stage that is not done: of the required stages and those that they build on, or else of the bonus.
    public var next: Stage? {
      let open = stages.filter { !$0.isDone }
      return (open.first { isNeeded($0) } ?? open.first { $0.worth.points > 0 })?.stage
    }

    fileprivate func isNeeded(_ status: StageStatus) -> Bool {
      (status.worth.points > 0 && !status.worth.isBonus)
        || stages.contains { $0.stage.needs.contains(status.stage.id) && isNeeded($0) }
    }
  }

  public struct StageStatus: Sendable {
    public let stage: Stage
    /// The sum of its scenarios' verdicts.
    public let points: Int
    /// What the stage is worth in this course.
    public let worth: StageWorth
    /// What its verdicts are worth in this course, in hundredths.
    public var hundredths: Int { worth.hundredths(for: points, of: stage.maxPoints) }
    public let attempts: Int
    /// What its scenarios' verdicts come to; nil if none has one.
    public let latest: Outcome?
    /// Whether a verdict is about other code or other checks than the present ones.
    public let isOutdated: Bool
    /// Whether other checks than today's gave a verdict.
    package let hasOtherChecks: Bool
    /// Whether each of its scenarios has passed at some time.
    package let hasEverPassed: Bool
    public let spentMilliseconds: Int
    /// Whether catch-up code solves it.
    public let isProvided: Bool
    /// Whether the present code has passed all of today's checks.
    package var passesNow: Bool { points >= stage.maxPoints && !isOutdated }
    /// Whether no work is left in it.
    public var isDone: Bool { points >= stage.maxPoints || isProvided }
  }

  public private(set) var weeks: [Week]
  public private(set) var recent: [RunSummary]
  /// The level that is reached over all weeks, in words; nil until a week is started that the second level needs.
  public let level: Text?

  /// Reads the records of some weeks.
  ///
  /// - Parameters:
  ///   - levels: what is made of all these weeks together, if it is to be told.
  ///   - worth: what stages are worth, by id, where that is not as in the suite.
  ///   - present: gives the key of a week's present code and checks, if that is known.
  ///   - provided: the ids of the stages that catch-up code solves.
  ///   - hidden: the ids of the stages that are left out until they have been run.
  public init(
    _ store: ProgressStore, suites: [Suite], recentRuns: Int = 5, levels: [MaturityLevel] = [],
    present: (Suite) -> ResultKey? = { _ in nil }, worth: [String: StageWorth] = [:], provided: [String] = [],
    hidden: [String] = []
  ) throws {
    weeks = try suites.map { suite in
      let progress = try store.progress(week: suite.week)
      let histories = Dictionary(grouping: try store.scenarioHistories(week: suite.week), by: \.scenario)
      let key = histories.isEmpty ? nil : present(suite)
      let spent = try store.workingMilliseconds(
        week: suite.week, stages: suite.stages.map { ($0.id, $0.maxPoints) })
      return Week(
        suite: suite,
        stages: suite.stages.map { stage in
          let seen = progress.stages.first { $0.stage == stage.id }
          let verdicts = stage.scenarios.compactMap {
            ScenarioStatus($0, histories: histories[$0.id] ?? [], present: key)
          }
          return StageStatus(
            stage: stage, points: verdicts.reduce(0) { $0 + $1.points },
            worth: worth[stage.id] ?? StageWorth(points: stage.maxPoints, isBonus: stage.isBonus),
            attempts: seen?.attempts ?? 0,
            latest: verdicts.isEmpty ? nil : Outcome.combined(verdicts.map(\.outcome)),
            isOutdated: key != nil && verdicts.contains { $0.key != key },
            hasOtherChecks: key != nil && verdicts.contains { $0.key.checks != key?.checks },
            hasEverPassed: stage.scenarios.allSatisfy { scenario in
              ScenarioStatus.all(of: scenario, in: histories[scenario.id] ?? []).contains {
                $0.outcome == .passed
              }
            },
            spentMilliseconds: spent[stage.id] ?? 0, isProvided: provided.contains(stage.id))
        }.filter { $0.attempts > 0 || !hidden.contains($0.stage.id) })
    }
    recent = try store.recentRuns(limit: recentRuns)
    let stages = weeks.flatMap(\.stages)
    let needed = Set(levels.first { !$0.stages.isEmpty }?.stages.map(\.id) ?? [])
    level = MaturityLevel.reached(stages.contains { needed.contains($0.stage.id) } ? levels : []) { stage in
      stages.first { $0.stage.id == stage.id }?.points ?? 0
    }.map { level, next, missing -> Text in
      var text: Text = "Level \(level.number) of \(levels.count), \(level.title)."
      if let next {
        text +=
          " Level \(next.number), \(next.title), requires: \(missing.map(\.id).joined(separator: ", "))."
      }
      return text + " What the levels mean: lab read maturity"
    }
  }
}

extension StatusReport {
  /// With the other lines, so many fit a small terminal.
  private static let maxListedStages: Int = 12

  /// The report with only one week's stages and runs, or with all if none is named.
  package func limited(to week: String?) -> StatusReport {
    guard let week else { return self }
    var report = self
    report.weeks.removeAll { $0.suite.week != week }
    report.recent.removeAll { $0.week != week }
    return report
  }

  /// What the required ones among some stages have earned in this course, in hundredths of a point.
  package func requiredHundredths(of ids: [String]) -> Int {
    weeks.flatMap(\.stages).filter { !$0.worth.isBonus && ids.contains($0.stage.id) }
      .reduce(0) { $0 + $1.hundredths }
  }

  /// The report as a person reads it.
  ///
  /// - Parameters:
  ///   - course: lines about the whole course, which follow the weeks.
  ///   - next: what to do next.
  ///   - current: the week that the student works in. If there are many stages, only its stages are listed.
  public func lines(course: [String] = [], next: Text? = nil, current: String? = nil, columns: Int = .max)
    -> [String]
  {
    let isLong = weeks.flatMap(\.stages).count > Self.maxListedStages
    func isFolded(_ week: Week) -> Bool { isLong && week.suite.week != current ?? week.suite.week }
    var lines: [Text] = []
    for week in weeks {
      let minutes = week.stages.filter(week.isNeeded).reduce(0) { $0 + $1.stage.minutes }
      let spent = week.stages.reduce(0) { $0 + $1.spentMilliseconds }
      let title = Screen.paint("\(week.suite.week) \(week.suite.title)", .bold)
      let points = Screen.points(
        hundredths: week.hundredths, of: week.maxPoints(isBonus: false),
        bonusHundredths: week.bonusHundredths, of: week.maxPoints(isBonus: true))
      let mark = isFolded(week) && week.stages.contains(where: \.hasOtherChecks) ? " **" : ""
      lines.append(
        [title, points + Text(verbatim: mark), Self.progress(Self.duration(spent), ofMinutes: minutes)]
          .joined(by: ", "))
      if isFolded(week) { continue }
      let width = week.stages.map(\.stage.title.localized.displayColumns).max() ?? 0
      let pointsWidth = max(6, week.stages.map(Self.points(of:)).map(\.localized.displayColumns).max() ?? 0)
      let isCompact = columns < 110
      let stateWidth = week.stages.map { Self.state(of: $0).localized.displayColumns }.reduce(
        isCompact ? 13 : 17, max)
      let rest = week.stages.map {
        Self.details(of: $0, pointsColumns: pointsWidth, stateColumns: stateWidth, isCompact: isCompact)
      }
      let room = columns - 9 - (rest.map(\.localized.displayColumns).max() ?? 0)
      lines += zip(week.stages, rest).map {
        Self.heading(of: $0, titleColumns: min(width, max(8, room))) + $1
      }
    }
    let listed = weeks.filter { !isFolded($0) }.flatMap(\.stages)
    if listed.contains(where: { $0.isOutdated && !$0.hasOtherChecks }) {
      lines.append(Screen.paint("* A result of earlier code. To test your present code: lab test", .grey))
    }
    if weeks.flatMap(\.stages).contains(where: \.hasOtherChecks) {
      lines.append(Screen.paint("** A result of earlier checks. To run today's: lab test", .grey))
    }
    if let folded = weeks.first(where: isFolded) {
      lines.append(Screen.paint("To see another topic's stages: lab status \(folded.suite.week)", .grey))
    }
    if weeks.contains(where: { $0.stages.contains(where: \.isProvided) }) {
      lines.append(
        Screen.paint(
          "Stages with catch-up code are graded on what you submitted before, not on these tests.", .grey))
    }
    if let short = weeks.flatMap(\.stages).first(where: {
      $0.latest == nil && $0.attempts > 0 && !$0.isProvided
    }) {
      lines.append(Screen.paint(Stage.shortRunAdvice(for: [short.stage.id]), .grey))
    }
    if weeks.contains(where: { $0.stages.contains { $0.spentMilliseconds > 0 } }) {
      lines.append(
        Screen.paint("Time is measured between runs, without breaks of 30 minutes or more.", .grey))
    }
    if !course.isEmpty {
      lines +=
        (lines.isEmpty ? [] : [""])
        + course.flatMap {
          $0.isEmpty
            ? [""]
            : StoryLine.wrapped(Text(verbatim: $0), columns: columns, indent: "    ", atMost: .max).map {
              Text(verbatim: $0.text)
            }
        }
    }
    if let next { lines += ["", next] }
    if let level { lines += ["", level] }
    if !recent.isEmpty {
      lines +=
        ["", "Recent runs"] + recent.map { Text(verbatim: Self.line($0).shortened(toColumns: columns)) }
    }
    return lines.map { $0.localized.folded(toColumns: columns) }
  }

  private static func points(of status: StageStatus) -> Text {
    guard status.worth.points > 0 else { return "not graded" }
    return
      "\(status.worth.isBonus ? "+" : "")\(Decimals.text(hundredths: status.hundredths))/\(status.worth.points)"
  }

  private static func heading(of status: StageStatus, titleColumns: Int) -> Text {
    let isDone = status.points == status.stage.maxPoints
    let mark =
      switch status.latest {
      case nil: Screen.paint("·", .grey)
      case .passed: isDone ? Screen.paint("✔", .green) : Screen.paint("·", .yellow)
      default: Screen.paint("✘", .red)
      }
    let title = Screen.pad(verbatim: status.stage.title.shortened(toColumns: titleColumns), titleColumns)
    return "  \(mark) \(Screen.pad(verbatim: status.stage.id, 3)) \(title) "
  }

  private static func state(of status: StageStatus) -> Text {
    let isDone = status.points == status.stage.maxPoints
    let state: Text =
      switch status.latest {
      case nil where status.isProvided, .passed where status.isProvided: "catch-up code"
      case nil: status.attempts == 0 ? "not started" : "too few seeds"
      case .passed: isDone ? "passed" : "partly passed"
      case let outcome?: outcome.words
      }
    if status.hasOtherChecks { return state + " **" }
    return status.isOutdated ? state + " *" : state
  }

  private static func details(of status: StageStatus, pointsColumns: Int, stateColumns: Int, isCompact: Bool)
    -> Text
  {
    let attempts: Text =
      status.attempts == 0 ? "" : status.attempts == 1 ? "1 run" : "\(status.attempts) runs"
    let spent = status.spentMilliseconds == 0 ? "–" : duration(status.spentMilliseconds)
    let cells = [
      points(of: status), state(of: status), attempts, progress(spent, ofMinutes: status.stage.minutes),
    ]
    let layout = TableLayout(widths: [pointsColumns, stateColumns, isCompact ? 7 : 9])
    return Text(verbatim: layout.line(cells.map(\.localized)))
  }

  private static func line(_ run: RunSummary) -> Text {
    var points: Text = ""
    if let earned = run.points, let max = run.maxPoints, max > 0 { points = "\(earned)/\(max) points" }
    let outcome: Text =
      run.outcome.flatMap { Outcome(rawValue: $0)?.words }
      ?? (run.state == "running" ? "running" : "interrupted")
    let what = run.arguments.isEmpty ? run.week : Screen.harmless(run.arguments)
    let seed: Text = "seed \(Screen.seed(run.seed))"
    let cells = [
      "#" + String(run.id), outcome.localized, points.localized, seed.localized, what.cut(toColumns: 30),
    ]
    return Text(verbatim: "  " + TableLayout(widths: [5, 16, 13, 23]).line(cells))
  }

  private static func progress(_ spent: Text, ofMinutes minutes: Int) -> Text {
    minutes < 120 && minutes != 60
      ? "\(spent) of about \(minutes) min" : "\(spent) of about \((minutes + 29) / 60) h"
  }

  private static func duration(_ milliseconds: Int) -> Text {
    let minutes = milliseconds / 60_000
    return minutes < 60 ? "\(minutes) min" : "\(minutes / 60) h \(minutes % 60) min"
  }
}

extension Stage {
  /// Explains why stages that passed with only some of their seeds are not done.
  package static func shortRunAdvice(for stages: [String]) -> Text {
    "Short runs do not count. To earn the points, run all seeds: lab test \(stages.joined(separator: " "))"
  }
}
