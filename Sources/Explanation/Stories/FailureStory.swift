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
  /// The longest screen. Most leave their spare lines unused.
  public static let mostLines = 36
  /// The limit of the long form, which `lab replay` shows.
  static let maxReplayedLines: Int = 90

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
  /// Whether it is the original run of a failure that has a shrunk one.
  package var isWhole: Bool = false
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
  /// How many of them it takes only for events that a check cites, or to show a run whole. At least 1.
  package var spareLines: Int = 6
  /// Whether the clients' last requests and their replies come before other events, as in a visible test.
  package var showsRequests: Bool = false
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
    let verdict = verdict(columns: columns) + markedStep(columns: columns)
    guard outcome != .notImplemented else { return (verdict, []) }
    let footCount = verdict.count + commands(about: []).count
    let headCount = introduction(columns: columns, skipsEvents: picture != nil).count
    let room = max(
      spareLines + 1, (isReplayed ? Self.maxReplayedLines : maxLines) - headCount - footCount - 1)
    let (body, timeline) = body(columns: columns, atMost: room)
    let head = introduction(columns: columns, skipsEvents: timeline?.skipsEvents == true)
    let shown = timeline?.events ?? []
    return (head + body + (body.isEmpty ? [] : [StoryLine()]) + verdict + commands(about: shown), shown)
  }

  // MARK: What led there

  private func body(columns: Int, atMost limit: Int) -> (lines: [StoryLine], timeline: Timeline?) {
    if let parting, let sides = SideBySide(columns: columns) {
      return (
        PartingRuns(parting: parting, sides: sides, columns: columns).lines(atMost: limit - spareLines), nil
      )
    }
    guard let picture, outcome != .nonDeterministic else { return ([], nil) }
    let last = outcome == .failed || outcome == .notExercised ? nil : LastHandler(picture)
    func state(atMost limit: Int) -> [StoryLine] {
      last?.state(columns: columns, atMost: limit)
        ?? FinalState(picture: picture, columns: columns, isLong: isReplayed).lines(atMost: limit)
    }
    let requests = showsRequests ? Timeline.requests(in: picture) : []
    let usual = state(atMost: (limit - spareLines) * 4 / 9)
    let timeline = Timeline(
      picture, last?.priorities ?? requests + Timeline.priorities(of: picture, isLong: isReplayed),
      columns: columns,
      room: Timeline.Room(usual: limit - spareLines - usual.count, spare: spareLines, state: usual.count))
    let room = limit - timeline.lines.count
    return (timeline.lines + (usual.count <= room ? usual : state(atMost: room)), timeline)
  }

  // MARK: Which run it is

  private func introduction(columns: Int, skipsEvents: Bool) -> [StoryLine] {
    var parts: [Text] = []
    if let share, share.failed > 0, share.run > 1 {
      parts.append("\(share.failed) of \(share.run) seeds fail")
    }
    if let sizes {
      parts.append(
        sizes.after.events < sizes.before.events
          ? "shrunk from \(sizes.before.events) to \(text(of: sizes.after))"
          : "\(text(of: sizes.after)) after shrinking")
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
    if let roles = picture?.facts.nodeRoles { parts.append(Text(verbatim: Self.list(ofRoles: roles))) }
    if skipsEvents { parts.append("⋮ = skipped") }
    return StoryLine.wrapped(parts.joined(by: "; "), columns: columns, indent: "  ", atMost: 3, .grey)
  }

  /// "n2 coordinator, n3–n5 worker"
  private static func list(ofRoles roles: [String]) -> String {
    zip(1..., roles).filter { !$1.isEmpty }.grouped(by: \.1).map { nodes in
      let first = nodes[0]
      let range = nodes.count > 1 ? "n\(first.0)–n\(first.0 + nodes.count - 1)" : "n\(first.0)"
      return "\(range) \(first.1)"
    }.joined(separator: ", ")
  }

  private func text(of size: RunSize) -> Text {
    isReplayed || min(size.events, size.nodes) == 1
      ? size.words : "\(size.events) events on \(size.nodes) nodes"
  }
}
