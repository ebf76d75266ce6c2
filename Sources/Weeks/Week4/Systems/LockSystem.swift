import LabKit

/// Two writers take turns at one file. Whose turn it is a lock service says, for a second at a time; every turn has a number,
/// and the file takes nothing from an earlier one (Gray and Cheriton, "Leases", 1989; Burrows, "The Chubby Lock Service",
/// 2006, 2.4).
///
///     writer 1 ──┬── take, renew, give back ──► locks
///     writer 2 ──┴── write ───────────────────► file
enum LockSystem: HiddenSystem {
  static let page = SystemPage.lock

  enum Bug: CaseIterable {
    /// Writers do not look at the clock before they write, and the file does not look at the turn.
    case trustsTheLock
    /// After a crash the lock service counts turns from 1 again.
    case forgetsTurns
    /// A turn that is not given back does not end.
    case neverExpires
  }

  static func build(_ bug: Bug?) -> SystemUnderTest {
    SystemUnderTest(
      page,
      nodes: [
        GivenNode("locks") { _, _ in LockService(bug: bug) },
        GivenNode("writer 1") { _, _ in Writer(bug: bug) },
        GivenNode("writer 2") { _, _ in Writer(bug: bug) },
        GivenNode("file") { _, _ in LockedFile(bug: bug) },
      ]
    ) { world in
      guard let file = world.node(4, as: LockedFile.self) else { return [0, 0, 0] }
      return [(world.now - file.writtenAt) / 1_000_000, file.outOfTurn, file.failed]
    }
  }
}

private enum LockMessage: NodeMessage {
  /// Give me a turn, or more time for it. The answer holds when that was asked, by the writer's own clock.
  case ask(turn: Int?, at: Duration)
  case given(turn: Int, askedAt: Duration)
  case giveBack(turn: Int)
  case write(turn: Int)

  var kind: String { "lock" }
}

private struct LockService: SystemNode {
  typealias Message = LockMessage

  private struct Claim: Hashable {
    let writer: NodeID
    /// By the writer's clock.
    var askedAt: Duration
  }

  private let bug: LockSystem.Bug?
  private var turn = 0
  private var holder: NodeID?
  /// When the holder asked last for what it was given, by its own clock.
  private var askedAt = Duration.zero
  /// Who gets the next turn.
  private var next: Claim?

  init(id: NodeID, members: [NodeID]) { self.init(bug: nil) }
  init(bug: LockSystem.Bug?) { self.bug = bug }

  mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    turn = disk.value(under: "turn") ?? 0
    guard turn > 0 else { return }
    // Somebody may have a turn that was given before the crash.
    holder = context.id
    context.setTimer("expiry", after: .seconds(1))
  }

  mutating func receive(_ message: LockMessage, from sender: NodeID, _ context: inout Context<Self>) {
    switch message {
    case .ask(nil, _) where holder == sender:
      // It has not heard of its turn, or it was over and nobody heard.
      context.send(.given(turn: turn, askedAt: askedAt), to: sender)
    case .ask(nil, let time):
      guard next == nil || next?.writer == sender else { return }
      next = Claim(writer: sender, askedAt: time)
      giveNext(&context)
    case .ask(turn, let time) where holder == sender: give(askedAt: time, &context)
    case .giveBack(turn) where holder == sender:
      holder = nil
      giveNext(&context)
    default: return
    }
  }

  mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    holder = nil
    giveNext(&context)
  }

  private mutating func giveNext(_ context: inout Context<Self>) {
    guard holder == nil, let claim = next else { return }
    next = nil
    turn += 1
    if bug != .forgetsTurns { context.persist(turn, under: "turn") }
    holder = claim.writer
    give(askedAt: claim.askedAt, &context)
  }

  private mutating func give(askedAt: Duration, _ context: inout Context<Self>) {
    guard let holder else { return }
    self.askedAt = askedAt
    if bug != .neverExpires { context.setTimer("expiry", after: .seconds(1)) }
    context.send(.given(turn: turn, askedAt: askedAt), to: holder)
  }
}

private struct Writer: SystemNode {
  typealias Message = LockMessage

  private let bug: LockSystem.Bug?
  private var turn: Int?
  /// The turn before: more time for it comes too late.
  private var over = 0
  /// Until when the turn is its own, by its own clock.
  private var end = Duration.zero
  private var givesBackAt = Duration.zero

  init(id: NodeID, members: [NodeID]) { self.init(bug: nil) }
  init(bug: LockSystem.Bug?) { self.bug = bug }

  mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    context.setTimer("ask", after: .milliseconds(context.random(in: 50...150)))
  }

  mutating func receive(_ message: LockMessage, from sender: NodeID, _ context: inout Context<Self>) {
    guard case .given(let given, let askedAt) = message, turn == given || turn == nil && given != over else {
      return
    }
    if turn == nil {
      turn = given
      end = .zero
      givesBackAt = context.uptime + .seconds(1)
      context.setTimer("write", after: .milliseconds(1))
      context.setTimer("ask", after: .milliseconds(300))
    }
    end = max(end, askedAt + .milliseconds(900))
  }

  mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    if timer == "write" { write(&context) } else { ask(&context) }
  }

  private mutating func ask(_ context: inout Context<Self>) {
    context.send(.ask(turn: turn, at: context.uptime), to: 1)
    context.setTimer("ask", after: .milliseconds(turn == nil ? context.random(in: 80...120) : 300))
  }

  private mutating func write(_ context: inout Context<Self>) {
    guard let turn else { return }
    if context.uptime < end || bug == .trustsTheLock { context.send(.write(turn: turn), to: 4) }
    guard context.uptime < min(end, givesBackAt) else {
      self.turn = nil
      over = turn
      context.send(.giveBack(turn: turn), to: 1)
      return context.setTimer("ask", after: .milliseconds(20))
    }
    context.setTimer("write", after: .milliseconds(50))
  }
}

private struct LockedFile: SystemNode {
  typealias Message = LockMessage

  private let bug: LockSystem.Bug?
  private var turn = 0
  /// In microseconds.
  private(set) var writtenAt = 0
  private(set) var outOfTurn = 0
  /// Ten times a second somebody wants to read something new.
  private(set) var failed = 0

  init(id: NodeID, members: [NodeID]) { self.init(bug: nil) }
  init(bug: LockSystem.Bug?) { self.bug = bug }

  mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    context.setTimer("look", after: .milliseconds(100))
  }

  mutating func receive(_ message: LockMessage, from sender: NodeID, _ context: inout Context<Self>) {
    guard case .write(let turn) = message else { return }
    if turn < self.turn {
      guard bug == .trustsTheLock else { return }
      outOfTurn += 1
    }
    self.turn = max(turn, self.turn)
    writtenAt = Int(context.uptime / .microseconds(1))
  }

  mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    if Int(context.uptime / .microseconds(1)) - writtenAt > 1_000_000 { failed += 1 }
    context.setTimer("look", after: .milliseconds(100))
  }
}
