import Checkers
import LabKit
import Projects
import Runner
import Workloads

/// Carries out the actions of one script, goal or budget.
struct CheckActions {
  private let trial: Trial
  private let clients: ProjectClients
  private let messages: MessageLog
  /// By node, the watch that crashes it in its writes.
  private var watches: [Int: Int] = [:]
  private var heldLinks: Set<Link> = []
  private var pausedNodes: Set<Int> = []
  private var nodesWithSetClock: Set<Int> = []
  /// The check's latest deadline.
  private var expectedWait: (start: Int, length: Int)?

  init(_ trial: Trial, clients: ProjectClients, messages: MessageLog) {
    self.trial = trial
    self.clients = clients
    self.messages = messages
  }

  /// Returns the action's result, if it has one.
  mutating func perform(_ action: CheckAction) throws -> [Int] {
    switch action {
    case .send(let client, let node, let body): clients.send(body, from: client, to: node)
    case .awaitReply(let limit, let isRequired):
      try clients.awaitReply(withinMilliseconds: limit, requiredBy: isRequired ? ExerciseRun.replies : nil)
    case .wait(let milliseconds): try trial.pass(milliseconds: milliseconds)
    case .waitAnyLength(let milliseconds): try trial.pass(milliseconds: trial.waitingAnyLength(milliseconds))
    case .expectWait(let milliseconds):
      endExpectedWait()
      expectedWait = (trial.nowMilliseconds, milliseconds)
      _ = trial.timeLimit(milliseconds)
    case .crash(let node):
      pausedNodes.remove(node)
      trial.crash(node)
    case .restart(let node): trial.boot(node)
    case .restartInWrites(let node, let count):
      if let previous = watches[node] { trial.unwatch(previous) }
      watches[node] = count > 0 ? trial.restartInWrites(node, count: count) : nil
    case .cut(let senders, let receivers):
      for (from, to) in zip(senders, receivers) { trial.command(.cut(from: from, to: to, true)) }
    case .heal: trial.heal()
    case .pause(let node):
      if trial.isUp[node], pausedNodes.insert(node).inserted { trial.command(.pause(node: node)) }
    case .resume(let node): resume(node)
    case .setClock(let node, let offset):
      nodesWithSetClock.insert(node)
      setClock(of: node, offsetMilliseconds: offset)
    case .hold(let senders, let receivers, let isHeld):
      for link in zip(senders, receivers).map(Link.init) { set(link, isHeld: isHeld) }
    case .awaitHeld(let milliseconds): return try awaitHeld(withinMilliseconds: milliseconds)
    case .deliver(let index):
      messages.takeCopy(of: index)
      trial.command(.control(.deliver(messages.sent[index])))
      // Each delivery gets its own time, which makes a screen easier to follow.
      try trial.pass(milliseconds: 1)
    case .drop(let index):
      messages.takeCopy(of: index)
      trial.command(.control(.drop(messages.sent[index])))
    case .duplicate(let index):
      messages.addCopy(of: index)
      trial.command(.control(.duplicate(messages.sent[index])))
    case .weighDisks:
      try trial.weighDisks()
      return trial.bytesOnDisk
    case .weighMessages(let milliseconds):
      return try trial.messages { try trial.pass(milliseconds: milliseconds) }.map(\.bytes)
    }
    return []
  }

  /// Ends what lasts only as long as the check: its deadline, crashes in writes, holds, pauses and wrong clocks.
  mutating func end() {
    endExpectedWait()
    for watch in watches.values.sorted() { trial.unwatch(watch) }
    for link in heldLinks.sorted() { set(link, isHeld: false) }
    for node in pausedNodes.sorted() { resume(node) }
    for node in nodesWithSetClock.sorted() { setClock(of: node, offsetMilliseconds: 0) }
  }

  private func setClock(of node: Int, offsetMilliseconds offset: Int) {
    trial.command(.setClock(node: node, driftPartsPerMillion: 0, wallOffsetMicroseconds: offset * 1_000))
  }

  private mutating func endExpectedWait() {
    if let wait = expectedWait.take() { trial.endWait(since: wait.start, of: wait.length) }
  }

  private mutating func resume(_ node: Int) {
    if pausedNodes.remove(node) != nil { trial.command(.resume(node: node)) }
  }

  private mutating func set(_ link: Link, isHeld: Bool) {
    let hasChanged = isHeld ? heldLinks.insert(link).inserted : heldLinks.remove(link) != nil
    if hasChanged { trial.command(.control(.hold(from: link.from, to: link.to, isHeld))) }
  }

  private func awaitHeld(withinMilliseconds limit: Int) throws -> [Int] {
    let before = messages.inFlight(on: heldLinks)
    let start = trial.nowMilliseconds
    let hasChanged = try trial.advance(
      until: { messages.inFlight(on: heldLinks) != before }, withinMilliseconds: limit, stepMilliseconds: 1)
    if hasChanged { trial.endWait(since: start, of: limit) }
    return messages.inFlight(on: heldLinks)
  }
}
