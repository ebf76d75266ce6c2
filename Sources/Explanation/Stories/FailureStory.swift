import Diagnosis
import Runner
import TerminalOutput

/// A failing run in words, on one screen: the events that matter, and then what broke, the rule, and what to type next.
///
/// There are five kinds of screen, for what a student looks for differs: a broken promise (the events that led there), no
/// progress (what each node waits for, and what goes round), a budget (where the messages went; if they never end, what led
/// there as well), code that does not repeat itself (where two runs part), and a program that ended (the line, and what it was
/// handling).
public struct FailureStory: Sendable {
  /// With the points and the next step, `lab test` then ends with at most 30 lines.
  public static let mostLines = 28
  /// The limit of the long form, which `lab replay` shows.
  private static let maxReplayedLines: Int = 90
  /// With the commands, the points and the next step, the verdict is within the last 20 lines.
  private static let maxVerdictLines: Int = 15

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
  /// Whether the outcome `labError` comes from an exercise's own files.
  package var isAuthorsMistake: Bool = false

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
    isAuthorsMistake = result.isAuthorsMistake
  }

  /// - Parameter columns: how wide a line may be.
  public func lines(columns: Int) -> [StoryLine] { layout(columns: columns).lines }

  /// The screen, and the events of the picture that it shows.
  package func layout(columns: Int) -> (lines: [StoryLine], events: Set<Int>) {
    let foot = verdict(columns: columns) + commands
    guard outcome != .notImplemented else { return (foot, []) }
    let head = introduction(columns: columns)
    let room = max(1, (isReplayed ? Self.maxReplayedLines : maxLines) - head.count - foot.count - 1)
    let (body, events) = body(columns: columns, atMost: room)
    return (head + body + (body.isEmpty ? [] : [StoryLine()]) + foot, events)
  }

  // MARK: What led there

  private func body(columns: Int, atMost limit: Int) -> (lines: [StoryLine], events: Set<Int>) {
    if let parting, let sides = SideBySide(columns: columns) {
      return (PartingRuns(parting: parting, sides: sides, columns: columns).lines(atMost: limit), [])
    }
    guard let picture, outcome != .nonDeterministic else { return ([], []) }
    guard outcome == .failed || outcome == .notExercised else {
      let last = LastHandler(picture)
      return (last?.lines(columns: columns, atMost: limit) ?? [], Set(last?.events.map(\.id) ?? []))
    }
    let state = FinalState(picture: picture, columns: columns, isLong: isReplayed).lines(
      atMost: limit * 4 / 9)
    let timeline = Timeline(picture, columns: columns, atMost: limit - state.count, isLong: isReplayed)
    return (timeline.lines + state, timeline.events)
  }

  // MARK: What broke

  private func verdict(columns: Int) -> [StoryLine] {
    let limit = isReplayed ? Self.maxReplayedLines / 2 : Self.maxVerdictLines
    guard let facts = picture?.facts, outcome == .failed else {
      var message = message
      if let parting, SideBySide(columns: columns) != nil {
        message = [parting.introduction, parting.advice].joined(by: "\n")
      }
      var lines = sources.locating(in: message.localized).split(separator: "\n").flatMap {
        StoryLine.wrapped(Text(verbatim: $0), columns: columns, indent: "    ", atMost: 8)
      }
      // A traceback has its innermost call at one end, which depends on the language.
      if lines.count >= limit {
        lines = lines.prefix(limit / 2) + [StoryLine("  …")] + lines.suffix(limit - limit / 2 - 2)
      }
      return [StoryLine("\(scenario) \(outcome.text(isAuthorsMistake: isAuthorsMistake))", .red)] + lines
    }
    let heading: Text = "\(scenario) \(outcome.words): \(facts.headline)"
    let cited: Text = heading + (facts.section.map { " (\($0))" } ?? "")
    let isCited = isReplayed || cited.localized.displayColumns <= columns
    let title = StoryLine.wrapped(isCited ? cited : heading, columns: columns, indent: "  ", atMost: 2, .red)
    var end: [StoryLine] = []
    if let expected = facts.expected {
      end += StoryLine.wrapped("Expected: \(expected)", columns: columns, indent: "  ", atMost: 3)
    }
    if let rule = facts.rule {
      let text: Text = facts.requirementStage.map { "The rule (\($0)): \(rule)" } ?? "The rule: \(rule)"
      end += StoryLine.wrapped(text, columns: columns, indent: "  ", atMost: 5, .bold)
    }
    return title
      + StoryLine.wrapped(facts.evidence, columns: columns, atMost: limit - title.count - end.count) + end
  }

  // MARK: Which run it is, and what next

  private func introduction(columns: Int) -> [StoryLine] {
    var parts: [Text] = []
    if let share, share.failed > 0, share.run > 1 {
      parts.append("\(share.failed) of \(share.run) seeds fail")
    }
    if let sizes {
      parts.append(
        sizes.after.events < sizes.before.events
          ? "shrunk from \(sizes.before.events) to \(text(of: sizes.after))"
          : "\(text(of: sizes.after)) (could not be shrunk)")
    } else if let size {
      parts.append(text(of: size))
    } else if nodeCount > 0 {
      parts.append(nodeCount == 1 ? "1 node" : "\(nodeCount) nodes")
    }
    if let faulty = picture?.facts.faultyNodes?.count, faulty > 0 {
      parts.append(faulty == 1 ? "1 faulty node" : "\(faulty) faulty nodes")
    }
    if let given = picture?.facts.givenNodes {
      parts.append("provided: \(given.enumerated().map { "n\($0 + 1) \($1)" }.joined(separator: ", "))")
    }
    return StoryLine.wrapped(parts.joined(by: "; "), columns: columns, indent: "  ", atMost: 3, .grey)
  }

  private func text(of size: RunSize) -> Text {
    isReplayed || min(size.events, size.nodes) == 1
      ? size.words : "\(size.events) events on \(size.nodes) nodes"
  }

  private var commands: [StoryLine] {
    guard outcome != .notImplemented else { return [] }
    var lines: [StoryLine] = []
    if let again { lines.append(StoryLine("again:  \(again)")) }
    if let failure, again == nil { lines += looks(failure) }
    if let pictureFile { lines.append(StoryLine("see:    \(pictureFile), in a browser")) }
    if let historyFile {
      lines.append(StoryLine("check:  lab check-history --model kv \(historyFile)"))
    }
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
