/// The system to practise on in stage 4E: a counter of visitors' clicks, as it should be and with three known bugs.
///
///     visitors ── click ──► front ── click ──► counter
///              ◄─ counted ─       ◄─ counted ─
public enum PracticeSystem {
  public static let page = SystemPage(
    "counter", nodes: ["front", "counter"],
    metrics: [
      Metric(
        "clicks counted", .perSecond, promises: .atLeast(5), unlessTroubled: ["front", "counter"],
        recoverySeconds: 3),
      Metric("clicks miscounted", .now, promises: .atMost(0)),
      SystemPage.failed,
    ])

  public enum Bug: CaseIterable, Sendable {
    /// The front asks again if it hears nothing, and the counter counts again.
    case countsTwice
    /// The counter writes its count down now and then, once in thirty clicks.
    case forgets
    /// When five clicks in a row have not been answered, the front takes the counter for dead, and asks it no more.
    case givesUp
  }

  /// The counter as it should be.
  public static let right = build(nil)

  public static func with(_ bug: Bug) -> SystemUnderTest { build(bug) }

  private static func build(_ bug: Bug?) -> SystemUnderTest {
    SystemUnderTest(
      page,
      nodes: [
        GivenNode("front") { _, _ in Front(bug: bug) }, GivenNode("counter") { _, _ in Counter(bug: bug) },
        GivenNode("visitors", Visitors.self),
      ]
    ) { world in
      let visitors = world.node(3, as: Visitors.self)
      let counted = visitors?.counted ?? []
      // Nobody can look at a counter that is down.
      let miscounted = world.node(2, as: Counter.self).map { counter in
        counted.count { counter.times[$0] != 1 }
      }
      return [counted.count, miscounted ?? 0, visitors?.failed ?? 0]
    }
  }
}

/// What visitors, front and counter say to each other.
private enum ClickMessage: NodeMessage {
  case click(Int)
  case counted(Int)

  var kind: String {
    switch self {
    case .click: "click"
    case .counted: "counted"
    }
  }
}

/// Passes clicks on, and asks again where nothing is heard.
private struct Front: SystemNode {
  typealias Message = ClickMessage

  private let bug: PracticeSystem.Bug?
  /// How often each click may still be passed on.
  private var tries: [Int: Int] = [:]
  private var unanswered = 0

  init(id: NodeID, members: [NodeID]) { self.init(bug: nil) }
  init(bug: PracticeSystem.Bug?) { self.bug = bug }

  mutating func start(from disk: Disk, _ context: inout Context<Self>) {}

  mutating func receive(_ message: ClickMessage, from sender: NodeID, _ context: inout Context<Self>) {
    switch message {
    case .click(let click):
      tries[click] = 4
      passOn(click, &context)
    case .counted(let click):
      guard tries.removeValue(forKey: click) != nil else { return }
      unanswered = 0
      context.cancelTimer(TimerName("\(click)"))
      context.send(.counted(click), to: 3)
    }
  }

  mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    if let click = Int(timer.text) { passOn(click, &context) }
  }

  private mutating func passOn(_ click: Int, _ context: inout Context<Self>) {
    guard let left = tries[click], left > 0 else {
      tries[click] = nil
      unanswered += 1
      return
    }
    if bug == .givesUp, unanswered >= 5 { return }
    tries[click] = left - 1
    context.send(.click(click), to: 2)
    context.setTimer(TimerName("\(click)"), after: .milliseconds(250))
  }
}

/// Counts each click once, whatever is lost, and remembers it.
private struct Counter: SystemNode {
  typealias Message = ClickMessage

  private let bug: PracticeSystem.Bug?
  /// How often each click was counted.
  private(set) var times: [Int: Int] = [:]

  init(id: NodeID, members: [NodeID]) { self.init(bug: nil) }
  init(bug: PracticeSystem.Bug?) { self.bug = bug }

  mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    times = disk.value(under: "times") ?? [:]
  }

  mutating func receive(_ message: ClickMessage, from sender: NodeID, _ context: inout Context<Self>) {
    guard case .click(let click) = message else { return }
    if times[click] == nil || bug == .countsTwice {
      times[click, default: 0] += 1
      if bug != .forgets || context.random(in: 1...30) == 1 { context.persist(times, under: "times") }
    }
    context.send(.counted(click), to: sender)
  }

  mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {}
}

/// Click ten times a second, and wait a second for each.
private struct Visitors: SystemNode {
  typealias Message = ClickMessage

  private var clicks = 0
  private var waiting: Set<Int> = []
  /// The clicks that they were told are counted.
  private(set) var counted: Set<Int> = []
  private(set) var failed = 0

  init(id: NodeID, members: [NodeID]) {}

  mutating func start(from disk: Disk, _ context: inout Context<Self>) { rest(&context) }

  private func rest(_ context: inout Context<Self>) {
    context.setTimer("next", after: .milliseconds(context.random(in: 50...150)))
  }

  mutating func receive(_ message: ClickMessage, from sender: NodeID, _ context: inout Context<Self>) {
    guard case .counted(let click) = message, waiting.remove(click) != nil else { return }
    counted.insert(click)
  }

  mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    if let click = Int(timer.text) {
      if waiting.remove(click) != nil { failed += 1 }
      return
    }
    clicks += 1
    waiting.insert(clicks)
    context.send(.click(clicks), to: 1)
    context.setTimer(TimerName("\(clicks)"), after: .seconds(1))
    rest(&context)
  }
}
