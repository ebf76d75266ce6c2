import LabKit

/// Three replicas, of which two make a quorum (Gifford, "Weighted Voting for Replicated Data", 1979; Attiya, Bar-Noy and
/// Dolev, "Sharing Memory Robustly in Message-Passing Systems", 1995). Clients ask any of them.
enum StoreSystem: HiddenSystem {
  static let page = SystemPage.store

  enum Bug: CaseIterable {
    /// A replica that starts tells the others what it knows, and they believe it, though they know better.
    case believesWhoComesBack
    /// Reads are answered by one replica.
    case readsAlone
    /// Nothing is written to disks: two others have it.
    case trustsMemory
    /// A write waits for all three.
    case waitsForAll
  }

  static func build(_ bug: Bug?) -> SystemUnderTest {
    let replicas = page.nodes.map { name in
      GivenNode<StoreMessage>(name) { id, _ in StoreReplica(id: id, bug: bug) }
    }
    return SystemUnderTest(page, nodes: replicas + [GivenNode("clients", StoreUsers.self)]) { world in
      guard let users = world.node(4, as: StoreUsers.self) else { return [0, 0, 0] }
      return [users.answers, users.staleReads, users.failed]
    }
  }
}

private enum StoreMessage: NodeMessage {
  /// From a client: write a version, or read.
  case ask(request: Int, key: Int, version: Int?)
  case answer(request: Int, version: Int)
  /// Between replicas.
  case fetch(round: Int, key: Int)
  case fetched(round: Int, version: Int)
  case store(round: Int, key: Int, version: Int)
  case stored(round: Int)
  /// What a replica knows when it starts.
  case known([Int: Int])

  var kind: String { "store" }
}

private struct StoreReplica: SystemNode {
  typealias Message = StoreMessage

  /// What is under way for a client.
  private struct Round: Hashable {
    let request: Int
    let key: Int
    var version: Int
    var isStoring: Bool
    var votes: Set<NodeID> = []
  }

  private let id: NodeID
  private let bug: StoreSystem.Bug?
  private var versions: [Int: Int] = [:]
  private var rounds: [Int: Round] = [:]

  private var others: [NodeID] { [1, 2, 3].filter { $0 != id } }

  init(id: NodeID, members: [NodeID]) { self.init(id: id, bug: nil) }
  init(id: NodeID, bug: StoreSystem.Bug?) {
    self.id = id
    self.bug = bug
  }

  mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    versions = disk.value(under: "versions") ?? [:]
    context.send(.known(versions), to: others)
  }

  mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {}

  mutating func receive(_ message: StoreMessage, from sender: NodeID, _ context: inout Context<Self>) {
    switch message {
    case .ask(let request, let key, let version):
      let round = context.random(in: 1...1 << 60)
      let known = versions[key, default: 0]
      rounds[round] = Round(
        request: request, key: key, version: max(version ?? 0, known), isStoring: version != nil)
      if version != nil { return store(round, &context) }
      if bug == .readsAlone { return answer(round, &context) }
      context.send(.fetch(round: round, key: key), to: others)
    case .fetch(let round, let key):
      context.send(.fetched(round: round, version: versions[key, default: 0]), to: sender)
    case .fetched(let number, let version):
      guard var round = rounds[number], !round.isStoring else { return }
      round.version = max(version, round.version)
      // Whoever reads after this must not read less.
      round.isStoring = true
      rounds[number] = round
      store(number, &context)
    case .store(let round, let key, let version):
      keep(version, under: key, &context)
      context.send(.stored(round: round), to: sender)
    case .stored(let round):
      rounds[round]?.votes.insert(sender)
      let needed = bug == .waitsForAll ? 2 : 1
      if rounds[round]?.votes.count == needed { answer(round, &context) }
    case .known(let known):
      for (key, version) in known.sorted(by: { $0.key < $1.key }) {
        if bug == .believesWhoComesBack { versions[key] = version }
        keep(version, under: key, &context)
      }
    case .answer: return
    }
  }

  private mutating func keep(_ version: Int, under key: Int, _ context: inout Context<Self>) {
    guard version > versions[key, default: 0] else { return }
    versions[key] = version
    if bug != .trustsMemory { context.persist(versions, under: "versions") }
  }

  private mutating func store(_ number: Int, _ context: inout Context<Self>) {
    guard let round = rounds[number] else { return }
    keep(round.version, under: round.key, &context)
    context.send(.store(round: number, key: round.key, version: round.version), to: others)
  }

  private mutating func answer(_ number: Int, _ context: inout Context<Self>) {
    guard let round = rounds.removeValue(forKey: number) else { return }
    context.send(.answer(request: round.request, version: round.version), to: 4)
  }
}

/// Write and read fourteen times a second. Nobody writes a key twice at one time.
private struct StoreUsers: SystemNode {
  typealias Message = StoreMessage

  private struct Question: Hashable {
    let key: Int
    /// Nil for a read.
    let version: Int?
    /// What a read must show at least.
    let least: Int
    var replica: Int
    var tries = 1
  }

  private var count = 0
  private var requests: [Int: Question] = [:]
  private var written: [Int: Int] = [:]
  private var acknowledged: [Int: Int] = [:]
  private(set) var answers = 0
  private(set) var staleReads = 0
  private(set) var failed = 0

  init(id: NodeID, members: [NodeID]) {}

  mutating func start(from disk: Disk, _ context: inout Context<Self>) { rest(&context) }

  private func rest(_ context: inout Context<Self>) {
    context.setTimer("next", after: .milliseconds(context.random(in: 40...100)))
  }

  mutating func receive(_ message: StoreMessage, from sender: NodeID, _ context: inout Context<Self>) {
    guard case .answer(let number, let version) = message,
      let request = requests.removeValue(forKey: number)
    else { return }
    context.cancelTimer(TimerName("\(number)"))
    answers += 1
    if let written = request.version {
      acknowledged[request.key] = max(written, acknowledged[request.key, default: 0])
    } else if version < request.least {
      staleReads += 1
    }
  }

  mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    guard let number = Int(timer.text) else {
      begin(&context)
      return rest(&context)
    }
    guard var request = requests[number] else { return }
    guard request.tries < 4 else {
      requests[number] = nil
      failed += 1
      return
    }
    request.tries += 1
    request.replica = request.replica % 3 + 1
    requests[number] = request
    ask(number, &context)
  }

  private mutating func begin(_ context: inout Context<Self>) {
    count += 1
    let key = context.random(in: 1...50)
    let isWritten = requests.values.contains { $0.key == key && $0.version != nil }
    var version: Int?
    if !isWritten, context.random(in: 0...1) == 0 {
      written[key, default: 0] += 1
      version = written[key]
    }
    requests[count] = Question(
      key: key, version: version, least: acknowledged[key, default: 0], replica: context.random(in: 1...3))
    ask(count, &context)
  }

  private func ask(_ number: Int, _ context: inout Context<Self>) {
    guard let request = requests[number] else { return }
    context.send(
      .ask(request: number, key: request.key, version: request.version), to: NodeID(request.replica))
    context.setTimer(TimerName("\(number)"), after: .milliseconds(300))
  }
}
