import Diagnosis
import Runner
import TerminalOutput

/// A failing run in words, on one screen: what broke, the events that matter, the rule, and what to type next.
///
/// There are five kinds of screen, for what a student looks for differs: a broken promise (the events that led there), no
/// progress (what each node waits for, and what goes round), a budget (where the messages went; if they never end, what led
/// there as well), code that does not repeat itself (where two runs part), and a program that ended (the line, and what it was
/// handling).
public struct FailureStory: Sendable {
  /// A screen has more lines only for the events that its violation and its notes refer to.
  public static let mostLines = 48
  private static let maxWaitingLines: Int = 5
  private static let maxLinesOfNote: Int = 5

  public var scenario: String
  public var outcome: Outcome
  /// What the run said.
  public var message: Text
  /// The run, if it was recorded.
  public var picture: RunPicture?
  /// How many of the seeds that were run fail, where more than one was.
  public var share: (failed: Int, run: Int)?
  /// Where two runs of the seed part, if it is not deterministic.
  public var parting: TraceDivergence?
  /// The size of the run, where it is told by itself.
  public var size: RunSize?
  /// Whether `lab replay` tells it, and names what else one may look at.
  public var isReplayed = false
  /// Whether there is a run to set it beside that keeps the promise: the same but for a fault.
  public var isComparable = false
  /// The sizes of the run before and after it was shrunk.
  public var sizes: (before: RunSize, after: RunSize)?
  /// How many nodes there were.
  public var nodeCount = 0
  /// The command that runs this very seed.
  public var again: String?
  /// The number that `lab replay` takes.
  public var failure: Int64?
  /// Where the picture lies.
  public var pictureFile: String?
  /// Where the history of its clients' operations lies.
  public var historyFile: String?
  /// The lines that it may fill.
  public var maxLines: Int = FailureStory.mostLines
  /// Makes the paths of source files work from the current folder.
  public var sources = SourceLocator()

  public init(scenario: String, outcome: Outcome, message: Text) {
    self.scenario = scenario
    self.outcome = outcome
    self.message = message
  }

  /// The story of a scenario's result, before anything more is known of its run.
  public init(_ result: ScenarioResult) {
    self.init(scenario: result.scenario.id, outcome: result.outcome, message: result.message ?? "")
    parting = result.parting
    nodeCount = result.nodeCount
    again = result.commandAgain
  }

  /// - Parameter columns: how wide a line may be.
  public func lines(columns: Int) -> [StoryLine] { layout(columns: columns).lines }

  /// The screen, the events of the picture that it shows, and whether it shows all of the run's faults.
  package func layout(columns: Int) -> (lines: [StoryLine], events: Set<Int>, showsAllFaults: Bool) {
    let head = self.head(columns: columns)
    let foot = self.foot(columns: columns)
    let room = maxLines - head.count - foot.count - 1
    var body = summary(columns: columns, atMost: room)
    var (events, showsAllFaults) = (Set(picture.flatMap(LastHandler.init)?.events.map(\.id) ?? []), true)
    if let picture, outcome == .failed || outcome == .notExercised {
      let timeline = Timeline(picture, columns: columns, atMost: room - body.count - (body.isEmpty ? 0 : 1))
      body = timeline.lines + (body.isEmpty || timeline.lines.isEmpty ? [] : [StoryLine()]) + body
      (events, showsAllFaults) = (timeline.events, timeline.showsAllFaults)
    }
    return (head + (body.isEmpty ? [] : [StoryLine()] + body) + foot, events, showsAllFaults)
  }

  // MARK: What broke

  private func head(columns: Int) -> [StoryLine] {
    guard let facts = picture?.facts, outcome == .failed else {
      let said = outcome == .notExercised && picture != nil ? "  " + message : ""
      return [StoryLine("\(scenario) \(outcome.words)", .red)]
        + StoryLine.wrapped(said, columns: columns, indent: "  ", atMost: 4)
    }
    let section: Text = facts.section.map { " (\($0))" } ?? ""
    var lines: [StoryLine] = [
      .row("\(scenario) \(outcome.words): \(facts.property)\(section)", nil, columns: columns, .red)
    ]
    lines += StoryLine.wrapped(facts.evidence, columns: columns, atMost: 10)
    if let expected = facts.expected {
      lines += StoryLine.wrapped("Expected: \(expected)", columns: columns, indent: "  ", atMost: 2)
    }
    if let rule = facts.rule {
      let text: Text = facts.requirementStage.map { "The rule (\($0)): \(rule)" } ?? "The rule: \(rule)"
      lines += StoryLine.wrapped(text, columns: columns, indent: "  ", atMost: 4, .bold)
    }
    if let given = facts.givenNodes {
      let names = given.enumerated().map { "n\($0 + 1) \($1)" }.joined(separator: ", ")
      let own = (1...facts.nodeCount).dropFirst(given.count).map { "n\($0)" }.joined(separator: ", ")
      lines += StoryLine.wrapped(
        "Provided: \(names). Yours: \(own)", columns: columns, indent: "  ", atMost: 2, .grey)
    }
    return lines
  }

  // MARK: What led there

  /// What follows the events: the nodes' logs, what they wait for, or where the messages went.
  private func summary(columns: Int, atMost limit: Int) -> [StoryLine] {
    if outcome == .nonDeterministic, let parting {
      return PartingRuns(parting: parting, message: message, columns: columns).lines(atMost: limit)
    }
    guard let picture, outcome == .failed || outcome == .notExercised else {
      let said = sources.locating(in: message.localized).split(
        separator: "\n", omittingEmptySubsequences: false
      )
      .flatMap { StoryLine.wrapped(Text(verbatim: $0), columns: columns, indent: "    ", atMost: 4) }
      let last = picture.flatMap(LastHandler.init)?.lines(columns: columns, atMost: limit - said.count) ?? []
      return Array((said + last).prefix(limit))
    }
    let round =
      picture.facts.earlyStop.map { RepeatedRound(stop: $0, facts: picture.facts).lines(columns: columns) }
      ?? []
    let found =
      section("State at the end:", picture.violation.state, columns: columns)
      + section("Worth checking:", picture.violation.findings, columns: columns)
    switch outcome == .notExercised ? .progress : picture.facts.kind {
    case .progress:
      return round + WaitingNodes(picture: picture, columns: columns).lines(atMost: Self.maxWaitingLines)
        + found
    case .budget, .endless: return MessageLedger(picture: picture, columns: columns).lines(atMost: 6)
    default:
      guard picture.violation.index != nil else { return round + found }
      let table = picture.facts.explainer.table(
        of: picture, after: picture.lastRelevantEvent, columns: columns)
      return round + table + found
    }
  }

  private func section(_ title: Text, _ items: [Text]?, columns: Int) -> [StoryLine] {
    guard let items else { return [] }
    return [StoryLine(title, .bold)]
      + items.flatMap {
        StoryLine.wrapped("  \($0)", columns: columns, indent: "      ", atMost: Self.maxLinesOfNote)
      }
  }

  // MARK: What next

  private func foot(columns: Int) -> [StoryLine] {
    guard outcome != .notImplemented else { return [] }
    var lines = [StoryLine()]
    var parts: [Text] = []
    if let share, share.failed > 0, share.run > 1 {
      parts.append("\(share.failed) of \(share.run) seeds fail")
    }
    if let sizes {
      parts.append(
        sizes.after.events < sizes.before.events
          ? "shrunk from \(sizes.before.events) to \(sizes.after.words)"
          : "\(sizes.after.words) (could not be shrunk)")
    } else if let size {
      parts.append(size.words)
    } else if nodeCount > 0 {
      parts.append(nodeCount == 1 ? "1 node" : "\(nodeCount) nodes")
    }
    if let faulty = picture?.facts.faultyNodes?.count, faulty > 0 {
      parts.append(faulty == 1 ? "1 faulty node" : "\(faulty) faulty nodes")
    }
    if let skipped = picture?.facts.earlyStop?.skippedEvents, skipped > 1 {
      parts.append("stopped \(skipped) events before the deadline")
    }
    if !parts.isEmpty {
      lines += StoryLine.wrapped(
        parts.joined(by: "; "), columns: columns, indent: "  ", atMost: 2, .grey)
    }
    if let again { lines.append(StoryLine("again:  \(again)")) }
    if let failure { lines += looks(failure) }
    if let pictureFile { lines.append(StoryLine("see:    \(pictureFile), in a browser")) }
    if let historyFile { lines.append(StoryLine("check:  lab check-history --model kv \(historyFile)")) }
    return lines
  }

  private func looks(_ failure: Int64) -> [StoryLine] {
    let walk = StoryLine("walk:   lab replay \(failure) --step")
    guard isReplayed, outcome == .failed else { return [walk] }
    // The nearest run that does not fail is the same but for a fault.
    let compare = StoryLine(
      "why:    lab replay \(failure) --compare, beside the nearest run that does not fail")
    return (isComparable ? [compare] : [])
      + [walk, StoryLine("stop:   lab replay \(failure) --debug, in a debugger")]
  }
}
