import LabKit

extension TimerName {
  static let retry: TimerName = "retry"
  static let heal: TimerName = "heal"
}

/// One request of a client. The coordinator does all the work itself and forwards nothing.
struct Job: Hashable {
  var key: String
  var quorum: Quorum
  var token: Token
  var began: Duration
  /// nil for a get.
  var version: StoreVersion?
  var answers: [NodeID: Record] = [:]
  /// What is being written; nil while the job still asks.
  var telling: Record?
  var holders: Set<NodeID> = []
  var answeredAt: Duration?

  var merged: Record { answers.values.reduce(into: Record()) { $0.merge($1) } }
  var isSloppy: Bool { if case .sloppy = quorum { true } else { false } }
}

public struct StoreServer: StoreNode {
  static let bucketCount = 256
  let id: NodeID
  let members: [NodeID]
  var ring = HashRing(hash: PlacementHash())
  var records: [String: Record] = [:]
  /// What is kept for others, and who has confirmed it.
  var hints: [String: Record] = [:]
  var confirmed: [String: Set<NodeID>] = [:]
  /// peer → bucket → key → digest, and the XOR of each bucket.
  var leaves: [NodeID: [Int: [String: UInt64]]] = [:]
  var sums: [NodeID: [UInt64]] = [:]
  var jobs: [Int: Job] = [:]
  var nextJob = 0
  var ticking = false

  public init(id: NodeID, members: [NodeID]) {
    self.id = id
    self.members = members
    for member in members { ring.add(member, weight: 1) }
  }

  public var status: StoreStatus { StoreStatus(keys: records.count, open: jobs.count, hints: hints.count) }

  func replicas(of key: String) -> [NodeID] {
    ring.preferenceList(for: key, count: min(members.count, StoreBounds.replicas))
  }

  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    for name in disk.keys {
      guard let record = disk.value(Record.self, under: name), record != Record() else { continue }
      let key = String(name.dropFirst(2))
      if name.hasPrefix("r/") {
        records[key] = record
        index(key)
      } else {
        hints[key] = record
      }
    }
    nextJob = context.random(in: 0...(1 << 40))
    context.setTimer(.heal, after: .milliseconds(context.random(in: 500...1_500)))
  }

  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    if timer == .heal { return heal(&context) }
    ticking = false
    for number in jobs.keys.sorted() {
      guard let job = jobs[number] else { continue }
      if let answered = job.answeredAt {
        if context.uptime - answered > .milliseconds(500) { jobs[number] = nil }
      } else if context.uptime - job.began > .milliseconds(2_500) {
        context.reply(job.telling == nil ? .failed : .unknown, to: job.token)
        jobs[number] = nil
      } else {
        push(number, &context)
      }
    }
    tick(&context)
  }

  mutating func tick(_ context: inout Context<Self>) {
    guard !ticking, !jobs.isEmpty else { return }
    ticking = true
    context.setTimer(.retry, after: .milliseconds(150))
  }

  // MARK: Clients

  public mutating func handle(_ request: StoreRequest, replyTo token: Token, _ context: inout Context<Self>) {
    switch request {
    case .get(_, .linearizable), .put(_, _, _, .linearizable): notImplemented()
    case .get(let key, let quorum):
      open(Job(key: key, quorum: quorum, token: token, began: context.uptime), &context)
    case .put(let key, let version, let seen, let quorum):
      var record = Record()
      record.add(version, knowing: seen)
      open(
        Job(key: key, quorum: quorum, token: token, began: context.uptime, version: version, telling: record),
        &context)
    case .locate(let key): context.reply(.replicas(replicas(of: key)), to: token)
    case .view: notImplemented()
    }
  }

  mutating func open(_ job: Job, _ context: inout Context<Self>) {
    nextJob += 1
    jobs[nextJob] = job
    push(nextJob, &context)
    tick(&context)
  }

  /// Asks or tells all who have not answered. A sloppy request that has waited turns to everybody.
  mutating func push(_ number: Int, _ context: inout Context<Self>) {
    guard let job = jobs[number] else { return }
    let isLate = job.isSloppy && context.uptime - job.began > .milliseconds(200)
    for node in isLate ? members : replicas(of: job.key) {
      if let record = job.telling {
        if !job.holders.contains(node) {
          context.send(.replicate(key: job.key, record, operation: number), to: node)
        }
      } else if job.answers[node] == nil {
        context.send(.read(key: job.key, operation: number), to: node)
      }
    }
  }

  // MARK: Disk

  mutating func learn(_ record: Record, of key: String, _ context: inout Context<Self>) {
    let isMine = replicas(of: key).contains(id)
    let old = (isMine ? records[key] : hints[key]) ?? Record()
    var new = old
    new.merge(record)
    guard new != old else { return }
    if isMine {
      records[key] = new
      index(key)
    } else {
      hints[key] = new
      confirmed[key] = nil
    }
    context.persist(new, under: (isMine ? "r/" : "h/") + key)
  }

  // MARK: Healing

  mutating func index(_ key: String) {
    let bucket = Int(stableHash(key) % UInt64(Self.bucketCount))
    let digest = stableHash(of: records[key]) &+ stableHash(key)
    for peer in replicas(of: key) where peer != id {
      let old = leaves[peer, default: [:]][bucket, default: [:]].updateValue(digest, forKey: key) ?? 0
      sums[peer, default: Array(repeating: 0, count: Self.bucketCount)][bucket] ^= old ^ digest
    }
  }

  func sums(with peer: NodeID) -> [UInt64] { sums[peer] ?? Array(repeating: 0, count: Self.bucketCount) }

  mutating func heal(_ context: inout Context<Self>) {
    for key in hints.keys.sorted() {
      for node in replicas(of: key) where confirmed[key]?.contains(node) != true {
        context.send(.hand(key: key, hints[key]!), to: node)
      }
    }
    for peer in members where peer != id { context.send(.root(sums(with: peer).reduce(0, ^)), to: peer) }
    context.setTimer(.heal, after: .milliseconds(1_500))
  }

  // MARK: Other nodes

  public mutating func receive(_ message: Message, from sender: NodeID, _ context: inout Context<Self>) {
    switch message {
    case .read(let key, let number):
      context.send(.record(records[key] ?? hints[key] ?? Record(), operation: number), to: sender)
    case .record(let record, let number):
      guard var job = jobs[number], job.telling == nil else { return }
      job.answers[sender] = record
      jobs[number] = job
      guard job.answers.count >= job.quorum.count else { return }
      let merged = job.merged
      if job.answeredAt == nil {
        context.reply(.found(merged.siblings, merged.context), to: job.token)
        jobs[number]?.answeredAt = context.uptime
      }
      let own = replicas(of: job.key)
      for node in own where job.answers[node] != nil && job.answers[node] != merged {
        context.send(.replicate(key: job.key, merged, operation: 0), to: node)
      }
      if own.allSatisfy({ job.answers[$0] != nil }) { jobs[number] = nil }
    case .replicate(let key, let record, let number):
      learn(record, of: key, &context)
      if number != 0 { context.send(.replicated(operation: number), to: sender) }
    case .replicated(let number):
      guard var job = jobs[number] else { return }
      job.holders.insert(sender)
      jobs[number] = job
      if job.holders.count >= job.quorum.count {
        context.reply(.stored, to: job.token)
        jobs[number] = nil
      }
    case .hand(let key, let record):
      learn(record, of: key, &context)
      context.send(.handed(key: key, digest: stableHash(of: record)), to: sender)
    case .handed(let key, let digest):
      guard let hint = hints[key], stableHash(of: hint) == digest else { return }
      confirmed[key, default: []].insert(sender)
      if confirmed[key]!.isSuperset(of: replicas(of: key)) {
        hints[key] = nil
        confirmed[key] = nil
        context.persist(Record(), under: "h/" + key)
      }
    case .root(let theirs):
      let mine = sums(with: sender)
      if mine.reduce(0, ^) != theirs { context.send(.buckets(mine), to: sender) }
    case .buckets(let theirs):
      let mine = sums(with: sender)
      for bucket in mine.indices where mine[bucket] != theirs[bucket] {
        context.send(.leaves(bucket: bucket, leaves[sender]?[bucket] ?? [:]), to: sender)
      }
    case .leaves(let bucket, let theirs):
      let mine = leaves[sender]?[bucket] ?? [:]
      for key in mine.keys.sorted() where mine[key] != theirs[key] {
        context.send(.replicate(key: key, records[key]!, operation: 0), to: sender)
      }
    }
  }
}
