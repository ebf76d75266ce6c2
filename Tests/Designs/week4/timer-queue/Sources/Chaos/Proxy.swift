import LabKit

/// Forwards calls with deadlines, budgeted retries and one bulkhead per downstream node. Stage 4B.
public struct Proxy: ProxyNode {
  private enum Event: Hashable {
    case deadline(job: Int)
    case retry(job: Int)
    case timeout(attempt: Int)
  }

  private struct Bulkhead: Hashable {
    var inFlight: Int = 0
    var queue: [Int] = []
  }

  private var settings: ProxySettings = ProxySettings()
  /// In hundredths of a retry.
  private var budget: Int = 0
  private var jobs: [Int: ProxyJob] = [:]
  /// The job of each attempt in flight.
  private var attempts: [Int: Int] = [:]
  private var bulkheads: [NodeID: Bulkhead] = [:]
  private var timers: TimerQueue<Event> = TimerQueue()
  private var lastNumber: Int = 0

  /// Creates an idle proxy.
  public init(id: NodeID, members: [NodeID]) {}

  /// What diagrams show.
  public var status: ProxyStatus {
    ProxyStatus(
      underWay: attempts.count, waiting: bulkheads.values.reduce(0) { $0 + $1.queue.count },
      retries: budget / 100)
  }

  /// Does nothing, because a proxy has no durable state.
  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {}

  /// Applies settings, or accepts a client's call.
  public mutating func handle(_ request: ProxyRequest, replyTo token: Token, _ context: inout Context<Self>) {
    switch request {
    case .use(let settings):
      self.settings = settings
      budget = settings.retryReserve * 100
      context.reply(.inUse, to: token)
    case .call(let call): accept(call, from: .client(token), &context)
    }
  }

  /// Accepts another proxy's call, or ends an attempt.
  public mutating func receive(_ message: CallMessage, from sender: NodeID, _ context: inout Context<Self>) {
    switch message {
    case .pass(let call, let number): accept(call, from: .proxy(sender, call: number), &context)
    case .answer(let text, let attempt): finish(attempts[attempt], .answered(text), &context)
    case .refusal(let attempt): finish(attempts[attempt], .refused, &context)
    case .givenUp(let attempt): finish(attempts[attempt], .givenUp, &context)
    case .failure(let attempt): fail(attempt, mayHaveRun: true, &context)
    case .busy(let attempt): fail(attempt, mayHaveRun: false, &context)
    case .ask: break
    }
  }

  /// Handles the deadlines, timeouts and retries that are due.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    while let event = timers.popDue(&context) {
      switch event {
      case .deadline(let id): finish(id, .givenUp, &context)
      case .timeout(let attempt): fail(attempt, mayHaveRun: true, &context)
      case .retry(let id): if !admit(id, &context) { finish(id, .givenUp, &context) }
      }
    }
  }

  private subscript(bulkheadOf job: ProxyJob) -> Bulkhead {
    get { bulkheads[job.target] ?? Bulkhead() }
    set { bulkheads[job.target] = newValue }
  }

  private mutating func accept(
    _ call: ProxyCall, from origin: ProxyJob.Origin, _ context: inout Context<Self>
  ) {
    guard let target = call.route.first else { return }
    budget = min(settings.retryReserve * 100, budget + settings.retryPercent)
    lastNumber += 1
    let id = lastNumber
    jobs[id] = ProxyJob(call: call, origin: origin, target: target, deadline: context.uptime + call.timeLeft)
    guard call.timeLeft > .zero else { return finish(id, .givenUp, &context) }
    guard admit(id, &context) else { return finish(id, .overloaded, &context) }
    timers.schedule(.deadline(job: id), after: call.timeLeft, &context)
  }

  /// Takes a permit or a queue slot. False if neither is free, or no time is left.
  private mutating func admit(_ id: Int, _ context: inout Context<Self>) -> Bool {
    guard let job = jobs[id], context.uptime < job.deadline else { return false }
    if self[bulkheadOf: job].inFlight < settings.permits {
      launch(id, &context)
      return true
    }
    guard self[bulkheadOf: job].queue.count < settings.places else { return false }
    jobs[id]?.phase = .queued
    self[bulkheadOf: job].queue.append(id)
    return true
  }

  private mutating func launch(_ id: Int, _ context: inout Context<Self>) {
    guard let job = jobs[id] else { return }
    lastNumber += 1
    attempts[lastNumber] = id
    jobs[id]?.phase = .inFlight(attempt: lastNumber)
    self[bulkheadOf: job].inFlight += 1
    context.send(.pass(job.forwarded(at: context.uptime), call: lastNumber), to: job.target)
    timers.schedule(
      .timeout(attempt: lastNumber), after: .milliseconds(settings.attemptMilliseconds), &context)
  }

  /// Frees the job's permit or queue slot.
  private mutating func release(_ id: Int, _ context: inout Context<Self>) {
    guard let job = jobs[id] else { return }
    jobs[id]?.phase = .idle
    switch job.phase {
    case .idle: break
    case .queued: self[bulkheadOf: job].queue.removeAll { $0 == id }
    case .inFlight(let attempt):
      attempts[attempt] = nil
      self[bulkheadOf: job].inFlight -= 1
      let next = self[bulkheadOf: job].queue.firstIndex { jobs[$0]?.deadline ?? .zero > context.uptime }
      if let next { launch(self[bulkheadOf: job].queue.remove(at: next), &context) }
    }
  }

  private mutating func fail(_ attempt: Int, mayHaveRun: Bool, _ context: inout Context<Self>) {
    guard let id = attempts[attempt], let job = jobs[id] else { return }
    let isSafe = !mayHaveRun || job.call.repetition != .never
    guard isSafe, budget >= 100 else { return finish(id, .givenUp, &context) }
    let limit = min(settings.longestBackoffMilliseconds, settings.backoffMilliseconds << min(job.retries, 20))
    let wait = Duration.microseconds(context.random(in: 0...limit * 1_000))
    guard context.uptime + wait < job.deadline else { return finish(id, .givenUp, &context) }
    release(id, &context)
    budget -= 100
    jobs[id]?.retries += 1
    timers.schedule(.retry(job: id), after: wait, &context)
  }

  private mutating func finish(_ id: Int?, _ reply: ProxyReply, _ context: inout Context<Self>) {
    guard let id else { return }
    release(id, &context)
    jobs.removeValue(forKey: id)?.respond(reply, &context)
  }
}
