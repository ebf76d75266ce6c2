import Foundation
@_spi(Checker) import LabKit
import Localization
import Platform
import Runner

/// Carries out what happens to a node, on the node's own thread: hands each event to its process, and brings about what the
/// process answers.
struct NodeWorker: ~Copyable {
  /// How often it is looked at whether the process lives, and what it has printed.
  private static let glanceMicroseconds = 200_000
  /// What waits for one sync of the disk at most.
  private static let mostHeld = 256

  private let node: LiveNode
  private let cluster: LiveCluster
  private var disk: NodeDisk
  private var process: HostedProcess?
  /// Who waits for the answers of this boot.
  private var waiting: [Int: ReplyHandler] = [:]
  private var lastOperation = 0
  private var lastLook = 0
  private var status: SIMD8<Int64> = .zero
  /// What the node has sent and answered since its disk was in sync, in order.
  ///
  /// Nobody may learn what is not on the disk yet, and the disk takes longer than most handlers. So events that are due at
  /// once share one sync, as transactions do in a database (group commit).
  private var held: [Outgoing] = []

  init(_ node: LiveNode, in cluster: LiveCluster) throws {
    self.node = node
    self.cluster = cluster
    disk = try NodeDisk(file: cluster.plan.folder.appendingPathComponent("n\(node.number).journal"))
  }

  /// Works until the node is told to leave.
  consuming func work() {
    while true {
      if Clock.uptimeMicroseconds - lastLook > Self.glanceMicroseconds { look() }
      let next = node.mailbox.next(withinMicroseconds: held.isEmpty ? Self.glanceMicroseconds : 0)
      if case .event(let event) = next, held.count < Self.mostHeld {
        take(event)
        continue
      }
      letGo()
      switch next {
      case .order(.start): start()
      case .order(.kill): end(because: nil)
      case .order(.pause): pause()
      case .order(.resume): resume()
      case .order(.leave):
        end(because: nil)
        return
      case .event(let event): take(event)
      case nil: continue
      }
    }
  }

  // MARK: Its process

  private var placement: NodePlacement { cluster.plan.placements[node.number - 1] }
  private var ownNumber: Int { placement.ownNumber(of: node.number) ?? node.number }

  private mutating func start() {
    end(because: nil)
    do {
      let process = try makeProcess()
      self.process = process
      try process.send(World<EncodedMessage>.frameToMakeNode(ownNumber, placement.configuration))
      node.mailbox.open()
      status = .zero
      node.update {
        $0.process = .running
        $0.pid = process.pid
        $0.boot += 1
        $0.trouble = nil
        $0.isUnimplemented = false
      }
      cluster.nodeChanged(node) { "\($0) starts, process \(process.pid)" }
      try handle(.start(disk.entries))
    } catch { end(because: error) }
  }

  private func makeProcess() throws -> HostedProcess {
    let plan = cluster.plan
    guard plan.kind(of: node.number) != ClusterPlan.member else {
      return try HostedProcess(program: plan.program, runtime: plan.runtimes.program, scrutiny: .logging)
    }
    return try HostedProcess(
      program: CurrentProcess.programPath, runtime: plan.runtimes.provided,
      variables: GivenProgram.variables(node: ownNumber, beside: placement.configuration.program),
      scrutiny: .logging)
  }

  /// Ends the process, if there is one. With an error, it has ended by itself or has to.
  private mutating func end(because error: (any Error)?) {
    guard process != nil || error != nil else { return }
    keepPrinted()
    process = nil
    held = []
    let trouble = error.map(Self.words)
    node.update {
      $0.process = .down
      $0.pid = nil
      $0.trouble = trouble
      $0.isUnimplemented = (error as? ProgramTrouble)?.outcome == .notImplemented
    }
    for reply in node.mailbox.close() + waiting.values { reply(nil) }
    waiting = [:]
    cluster.nodeChanged(node, isTrouble: trouble != nil) { name in
      trouble.map { "\(name) is down: \($0)" } ?? "\(name) is killed"
    }
  }

  private static func words(_ error: any Error) -> Text {
    (error as? ProgramTrouble)?.message ?? Text(describing: error)
  }

  private mutating func pause() {
    guard let process, node.state.process == .running else { return }
    Signal.pause.send(to: process.pid)
    node.mailbox.halt(true)
    node.update { $0.process = .paused }
    cluster.nodeChanged(node) { "\($0) is paused" }
  }

  private mutating func resume() {
    guard let process, node.state.process == .paused else { return }
    Signal.resume.send(to: process.pid)
    node.mailbox.halt(false)
    node.update { $0.process = .running }
    cluster.nodeChanged(node) { "\($0) resumes" }
  }

  /// Somebody else may have killed it.
  private mutating func look() {
    lastLook = Clock.uptimeMicroseconds
    keepPrinted()
    do { try process?.checkIsRunning() } catch { end(because: error) }
  }

  private func keepPrinted() {
    guard let text = process?.takePrinted(), !text.isEmpty else { return }
    cluster.chronicle.notePrinted(text, by: node.number)
  }

  // MARK: Events

  private mutating func take(_ event: Mailbox.Event) {
    guard process != nil else { return }
    do {
      switch event {
      case .message(let sender, let body): try handle(.message(sender: sender, body: body))
      case .timer(let name): try handle(.timer(name))
      case .request(let body, let reply):
        lastOperation += 1
        waiting[lastOperation] = reply
        // Connections have no names: each request comes over one of its own.
        try handle(.request(Token(client: lastOperation, operation: lastOperation), body: body))
      }
    } catch { end(because: error) }
  }

  private mutating func handle(_ event: FrameEvent) throws {
    guard let process else { return }
    let now = Clock.uptimeMicroseconds
    var writer = WireWriter()
    event.write(
      uptimeMicroseconds: now, wallMicroseconds: Clock.wallMicroseconds,
      randomSeed: .random(in: .min ... .max),
      to: &writer)
    try process.send(writer.bytes)
    var messages: [EncodedMessage] = []
    var effects: [FrameEffect] = []
    let claims = try ResultFrame.read(
      process.receive(), message: { messages.append($0) }, effect: { effects.append($0) })
    try ResultFrame.apply(claims: claims, of: ownNumber, to: &status)
    for effect in effects { try bringAbout(effect, of: messages, at: now) }
    let fields = status.indices.map { Int(status[$0]) }
    let before = node.state.fields
    guard fields != before else { return }
    node.update { $0.fields = fields }
    cluster.claimsChanged(node, from: before, to: fields)
  }

  private mutating func bringAbout(_ effect: FrameEffect, of messages: [EncodedMessage], at now: Int) throws {
    switch effect {
    case .persist(let key, let value): try disk.set(value, under: key)
    case .setTimer(let name, let delay):
      // A timer that is never to run out may have the longest time there is.
      node.mailbox.put(.timer(name), dueMicroseconds: now + min(delay, Int.max - now))
    case .cancelTimer(let name): node.mailbox.cancelTimer(name)
    case .send(let index, let receiver): tellWhenSynced(.message(messages[index], to: receiver))
    case .reply(let token, let body): tellWhenSynced(.reply(token, body: body))
    case .output: break
    }
  }

  private mutating func tellWhenSynced(_ outgoing: Outgoing) {
    if disk.isDirty || !held.isEmpty { held.append(outgoing) } else { tell(outgoing) }
  }

  /// Brings the disk in sync, and tells the others what waited for that.
  private mutating func letGo() {
    guard !held.isEmpty else { return }
    do { try disk.sync() } catch { return end(because: error) }
    for outgoing in held { tell(outgoing) }
    held = []
  }

  private mutating func tell(_ outgoing: Outgoing) {
    switch outgoing {
    case .message(let message, let receiver):
      cluster.send(message.kind, message.bytes, from: node.number, to: receiver)
    case .reply(let token, let body): waiting.removeValue(forKey: token.operation)?(body)
    }
  }
}

/// An effect that others can see.
private enum Outgoing {
  case message(EncodedMessage, to: Int)
  case reply(Token, body: [UInt8])
}
