import LabKit

/// Gets answers for its clients, and keeps the trouble of one service from the others. Stage 4B.
public struct Proxy: ProxyNode {
  enum Asker: Hashable {
    case client(Token)
    case proxy(NodeID, Int)
  }
  enum Phase: Hashable {
    case queued
    case flying(attempt: Int)
    case backingOff
  }
  struct Job: Hashable {
    let call: ProxyCall
    let asker: Asker
    let deadline: Duration
    var phase = Phase.backingOff
    var retries = 0
    var target: NodeID { call.route[0] }
  }
  struct Bulkhead: Hashable {
    var flying = 0
    var queue: [Int] = []
  }

  var settings = ProxySettings()
  var hundredths = ProxySettings().retryReserve * 100
  var jobs: [Int: Job] = [:]
  var attempts: [Int: Int] = [:]
  var bulkheads: [NodeID: Bulkhead] = [:]
  var counter = 0

  public init(id: NodeID, members: [NodeID]) {}

  public var status: ProxyStatus {
    ProxyStatus(
      underWay: attempts.count, waiting: bulkheads.values.reduce(0) { $0 + $1.queue.count },
      retries: hundredths / 100)
  }

  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {}

  public mutating func handle(_ request: ProxyRequest, replyTo token: Token, _ context: inout Context<Self>) {
    switch request {
    case .use(let settings):
      self.settings = settings
      hundredths = settings.retryReserve * 100
      context.reply(.inUse, to: token)
    case .call(let call): accept(call, from: .client(token), &context)
    }
  }

  public mutating func receive(_ message: CallMessage, from sender: NodeID, _ context: inout Context<Self>) {
    switch message {
    case .pass(let call, let number): accept(call, from: .proxy(sender, number), &context)
    case .answer(let text, let attempt):
      if let id = attempts[attempt] { finish(id, .answered(text), &context) }
    case .refusal(let attempt): if let id = attempts[attempt] { finish(id, .refused, &context) }
    case .givenUp(let attempt): if let id = attempts[attempt] { finish(id, .givenUp, &context) }
    case .failure(let attempt): failed(attempt, surelyNotBegun: false, &context)
    case .busy(let attempt): failed(attempt, surelyNotBegun: true, &context)
    case .ask: break
    }
  }

  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    let words = timer.text.split(separator: " ")
    guard let number = Int(words[1]) else { return }
    switch words[0] {
    case "deadline": finish(number, .givenUp, &context)
    case "attempt": failed(number, surelyNotBegun: false, &context)
    default: if jobs[number] != nil, !enter(number, &context) { finish(number, .givenUp, &context) }
    }
  }

  mutating func accept(_ call: ProxyCall, from asker: Asker, _ context: inout Context<Self>) {
    hundredths = min(settings.retryReserve * 100, hundredths + settings.retryPercent)
    counter += 1
    let id = counter
    jobs[id] = Job(call: call, asker: asker, deadline: context.uptime + call.timeLeft)
    guard call.timeLeft > .zero else { return finish(id, .givenUp, &context) }
    guard enter(id, &context) else { return finish(id, .overloaded, &context) }
    context.setTimer(TimerName("deadline \(id)"), after: call.timeLeft)
  }

  /// Takes a permit or a place. False if there is neither, or no time.
  mutating func enter(_ id: Int, _ context: inout Context<Self>) -> Bool {
    let job = jobs[id]!
    guard context.uptime < job.deadline else { return false }
    let bulkhead = bulkheads[job.target, default: Bulkhead()]
    if bulkhead.flying < settings.permits {
      launch(id, &context)
    } else if bulkhead.queue.count < settings.places {
      jobs[id]!.phase = .queued
      bulkheads[job.target, default: Bulkhead()].queue.append(id)
    } else {
      return false
    }
    return true
  }

  mutating func launch(_ id: Int, _ context: inout Context<Self>) {
    let job = jobs[id]!
    counter += 1
    attempts[counter] = id
    jobs[id]!.phase = .flying(attempt: counter)
    bulkheads[job.target, default: Bulkhead()].flying += 1
    let onward = ProxyCall(
      question: job.call.question, route: Array(job.call.route.dropFirst()),
      timeLeft: job.deadline - context.uptime, repetition: job.call.repetition)
    context.send(.pass(onward, call: counter), to: job.target)
    context.setTimer(TimerName("attempt \(counter)"), after: .milliseconds(settings.attemptMilliseconds))
  }

  /// Gives back whatever the job holds.
  mutating func leave(_ id: Int, _ context: inout Context<Self>) {
    let job = jobs[id]!
    jobs[id]!.phase = .backingOff
    switch job.phase {
    case .backingOff: context.cancelTimer(TimerName("retry \(id)"))
    case .queued: bulkheads[job.target]!.queue.removeAll { $0 == id }
    case .flying(let attempt):
      attempts[attempt] = nil
      context.cancelTimer(TimerName("attempt \(attempt)"))
      bulkheads[job.target]!.flying -= 1
      let now = context.uptime
      if let place = bulkheads[job.target]!.queue.firstIndex(where: { jobs[$0]!.deadline > now }) {
        launch(bulkheads[job.target]!.queue.remove(at: place), &context)
      }
    }
  }

  mutating func failed(_ attempt: Int, surelyNotBegun: Bool, _ context: inout Context<Self>) {
    guard let id = attempts[attempt], let job = jobs[id] else { return }
    guard surelyNotBegun || job.call.repetition != .never, hundredths >= 100 else {
      return finish(id, .givenUp, &context)
    }
    let ceiling = min(
      settings.longestBackoffMilliseconds, settings.backoffMilliseconds << min(job.retries, 20))
    let wait = Duration.microseconds(context.random(in: 0...ceiling * 1000))
    // A retry that would come too late is not worth waiting for.
    guard context.uptime + wait < job.deadline else { return finish(id, .givenUp, &context) }
    leave(id, &context)
    hundredths -= 100
    jobs[id]!.retries += 1
    context.setTimer(TimerName("retry \(id)"), after: wait)
  }

  mutating func finish(_ id: Int, _ reply: ProxyReply, _ context: inout Context<Self>) {
    guard let job = jobs[id] else { return }
    leave(id, &context)
    jobs[id] = nil
    context.cancelTimer(TimerName("deadline \(id)"))
    switch job.asker {
    case .client(let token): context.reply(reply, to: token)
    case .proxy(let node, let number):
      switch reply {
      case .answered(let text): context.send(.answer(text, call: number), to: node)
      case .refused: context.send(.refusal(call: number), to: node)
      case .overloaded: context.send(.busy(call: number), to: node)
      case .givenUp, .inUse: context.send(.givenUp(call: number), to: node)
      }
    }
  }
}
