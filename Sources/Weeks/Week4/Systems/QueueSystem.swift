import LabKit

/// Jobs wait at a broker, two workers do them, and each charges a customer once.
///
///     customers ── submit ──► broker ── work ──► worker ── charge ──► customers
enum QueueSystem: HiddenSystem {
  static let page = SystemPage.queue

  enum Bug: CaseIterable {
    /// A job is forgotten as soon as a worker says that it has it.
    case forgetsWhatIsTaken
    /// Keys are counted in memory: after a crash they are those of jobs that were charged long ago.
    case countsKeysAnew
    /// Whoever does a job again charges again: the key is the attempt's, not the job's.
    case chargesByAttempt
    /// A worker has room again only if it says that it is done.
    case losesRoom
  }

  static func build(_ bug: Bug?) -> SystemUnderTest {
    SystemUnderTest(
      page,
      nodes: [
        GivenNode("broker") { _, _ in Broker(bug: bug) },
        GivenNode("worker 1", Worker.self), GivenNode("worker 2", Worker.self),
        GivenNode("customers", Customers.self),
      ]
    ) { world in
      guard let customers = world.node(4, as: Customers.self) else { return [0, 0, 0, 0] }
      let long = world.now - 5_000_000
      return [
        customers.charges.count,
        customers.accepted.count { $0.value < long && customers.charges[$0.key] == nil },
        customers.charges.values.count { $0 > 1 }, customers.failed,
      ]
    }
  }
}

private enum QueueMessage: NodeMessage {
  case submit(Int)
  case accepted(Int)
  /// Do this job, and charge for it under this key.
  case work(Int, key: Int)
  case taken(Int)
  case done(Int)
  case charge(Int, key: Int)
  case charged(Int)

  var kind: String { "queue" }
}

private struct Broker: SystemNode {
  typealias Message = QueueMessage

  /// What it has on its disk.
  private struct Jobs: Hashable, Codable {
    var open: [Int] = []
    var done: Set<Int> = []
  }

  private static let workers: [NodeID] = [2, 3]
  private static let room = 4

  private let bug: QueueSystem.Bug?
  private var jobs = Jobs()
  /// Who is at a job.
  private var given: [Int: NodeID] = [:]
  /// Who was at it before.
  private var before: [Int: NodeID] = [:]
  private var taken: [NodeID: Int] = [:]
  private var lastKey = 0
  private var keys: [Int: Int] = [:]

  init(id: NodeID, members: [NodeID]) { self.init(bug: nil) }
  init(bug: QueueSystem.Bug?) { self.bug = bug }

  mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    jobs = disk.value(under: "jobs") ?? Jobs()
    give(&context)
  }

  private mutating func key(of job: Int, _ context: inout Context<Self>) -> Int {
    switch bug {
    case .countsKeysAnew:
      if keys[job] == nil { lastKey += 1 }
      keys[job] = keys[job] ?? lastKey
      return keys[job] ?? job
    case .chargesByAttempt: return context.random(in: 1...1 << 60)
    default: return job
    }
  }

  private func room(of worker: NodeID) -> Int {
    Self.room - (bug == .losesRoom ? taken[worker, default: 0] : given.values.count { $0 == worker })
  }

  private mutating func give(_ context: inout Context<Self>) {
    for job in jobs.open where given[job] == nil {
      // Whoever had a job and did not do it is not given it at once again: the others have room soon.
      let free = Self.workers.filter { room(of: $0) > 0 && $0 != before[job] }
      guard let worker = free.max(by: { room(of: $0) < room(of: $1) }) else { continue }
      given[job] = worker
      taken[worker, default: 0] += 1
      context.send(.work(job, key: key(of: job, &context)), to: worker)
      context.setTimer(TimerName("\(job)"), after: .milliseconds(1_500))
    }
    context.persist(jobs, under: "jobs")
  }

  mutating func receive(_ message: QueueMessage, from sender: NodeID, _ context: inout Context<Self>) {
    switch message {
    case .submit(let job):
      if !jobs.open.contains(job), !jobs.done.contains(job) { jobs.open.append(job) }
      give(&context)
      context.send(.accepted(job), to: sender)
    case .taken(let job): if bug == .forgetsWhatIsTaken { end(job, &context) }
    case .done(let job): end(job, &context)
    default: return
    }
  }

  private mutating func end(_ job: Int, _ context: inout Context<Self>) {
    guard jobs.done.insert(job).inserted else { return }
    jobs.open.removeAll { $0 == job }
    if let worker = given.removeValue(forKey: job) { taken[worker, default: 0] -= 1 }
    context.cancelTimer(TimerName("\(job)"))
    give(&context)
  }

  /// A worker has not done its job in time: somebody else is given it.
  mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    guard let job = Int(timer.text) else { return }
    before[job] = given.removeValue(forKey: job)
    give(&context)
  }
}

private struct Worker: SystemNode {
  typealias Message = QueueMessage

  /// The key of each job that it is at.
  private var keys: [Int: Int] = [:]

  init(id: NodeID, members: [NodeID]) {}

  mutating func start(from disk: Disk, _ context: inout Context<Self>) {}

  mutating func receive(_ message: QueueMessage, from sender: NodeID, _ context: inout Context<Self>) {
    switch message {
    case .work(let job, let key):
      context.send(.taken(job), to: sender)
      guard keys[job] == nil else { return }
      keys[job] = key
      context.setTimer(TimerName("\(job)"), after: .milliseconds(context.random(in: 150...350)))
    case .charged(let job):
      guard keys.removeValue(forKey: job) != nil else { return }
      context.cancelTimer(TimerName("\(job)"))
      context.send(.done(job), to: 1)
    default: return
    }
  }

  mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    guard let job = Int(timer.text), let key = keys[job] else { return }
    context.send(.charge(job, key: key), to: 4)
    context.setTimer(timer, after: .milliseconds(300))
  }
}

/// Submit ten jobs a second, and are charged for them.
private struct Customers: SystemNode {
  typealias Message = QueueMessage

  private var jobs = 0
  /// How often each job that is not accepted has been submitted.
  private var submitted: [Int: Int] = [:]
  /// When they were told that a job is accepted.
  private(set) var accepted: [Int: Int] = [:]
  /// How often each job was charged.
  private(set) var charges: [Int: Int] = [:]
  /// What comes under a known key again is no other charge.
  private var keys: Set<Int> = []
  private(set) var failed = 0

  init(id: NodeID, members: [NodeID]) {}

  mutating func start(from disk: Disk, _ context: inout Context<Self>) { rest(&context) }

  private func rest(_ context: inout Context<Self>) {
    context.setTimer("next", after: .milliseconds(context.random(in: 80...120)))
  }

  mutating func receive(_ message: QueueMessage, from sender: NodeID, _ context: inout Context<Self>) {
    switch message {
    case .accepted(let job):
      guard submitted.removeValue(forKey: job) != nil else { return }
      context.cancelTimer(TimerName("\(job)"))
      accepted[job] = Int(context.uptime / .microseconds(1))
    case .charge(let job, let key):
      if keys.insert(key).inserted { charges[job, default: 0] += 1 }
      context.send(.charged(job), to: sender)
    default: return
    }
  }

  mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    guard let job = Int(timer.text) else {
      jobs += 1
      submit(jobs, &context)
      return rest(&context)
    }
    submit(job, &context)
  }

  private mutating func submit(_ job: Int, _ context: inout Context<Self>) {
    guard submitted[job, default: 0] < 3 else {
      submitted[job] = nil
      failed += 1
      return
    }
    submitted[job, default: 0] += 1
    context.send(.submit(job), to: 1)
    context.setTimer(TimerName("\(job)"), after: .milliseconds(400))
  }
}
