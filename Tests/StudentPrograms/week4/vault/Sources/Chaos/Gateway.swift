import LabKit

/// Joins a page from three services, and keeps its promise while they break. Stage 4C.
///
/// Each part has a favourite instance: the one that won last. The other one is the hedge.
public struct Gateway: GatewayNode {
  struct Slot: Hashable {
    var asked: [NodeID] = []
    var waiting = 0
    var fresh: String?
    var isSettled: Bool { fresh != nil || waiting == 0 }
  }
  struct Job: Hashable {
    let user: String
    let token: Token
    var slots: [PagePart: Slot] = [:]
  }
  struct Question: Hashable {
    let page: Int
    let part: PagePart
    let user: String
    let instance: NodeID
    let ticket: Int
  }
  struct Key: Hashable {
    let part: PagePart
    let user: String
  }
  struct Kept: Hashable {
    let text: String
    let at: Duration
  }

  static let rules = BreakerSettings(limit: .inARow(3), openMilliseconds: 1_000)
  var jobs: [Int: Job] = [:]
  var questions: [Int: Question] = [:]
  var breakers: [NodeID: CircuitBreaker] = [:]
  var favourite: [PagePart: NodeID] = [:]
  var kept: [Key: Kept] = [:]
  var counter = 0

  public init(id: NodeID, members: [NodeID]) {}

  public var status: GatewayStatus {
    GatewayStatus(
      pages: jobs.count, resting: breakers.values.count { if case .open = $0.phase { true } else { false } },
      kept: kept.count)
  }

  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {}

  public mutating func handle(_ request: PageRequest, replyTo token: Token, _ context: inout Context<Self>) {
    counter += 1
    let page = counter
    jobs[page] = Job(user: request.user, token: token)
    for part in PagePart.allCases {
      jobs[page]!.slots[part] = Slot()
      askNext(page, part, &context)
    }
    context.setTimer(TimerName("hedge \(page)"), after: .milliseconds(62))
    context.setTimer(TimerName("limit \(page)"), after: .milliseconds(255))
    answerIfSettled(page, &context)
  }

  mutating func askNext(_ page: Int, _ part: PagePart, _ context: inout Context<Self>) {
    guard let job = jobs[page], let slot = job.slots[part], slot.fresh == nil else { return }
    let order = favourite[part] == part.instances[1] ? part.instances.reversed() : part.instances
    for instance in order where !slot.asked.contains(instance) {
      guard let ticket = breakers[instance, default: CircuitBreaker(Self.rules)].ticket(at: context.uptime)
      else { continue }
      counter += 1
      questions[counter] = Question(
        page: page, part: part, user: job.user, instance: instance, ticket: ticket)
      jobs[page]!.slots[part]!.asked.append(instance)
      jobs[page]!.slots[part]!.waiting += 1
      context.send(.fetch(part, user: job.user, call: counter), to: instance)
      context.setTimer(TimerName("question \(counter)"), after: .milliseconds(280))
      return
    }
  }

  public mutating func receive(_ message: PageMessage, from sender: NodeID, _ context: inout Context<Self>) {
    switch message {
    case .piece(let piece, let call): end(call, piece.isIntact ? piece.text : nil, &context)
    case .failure(let call): end(call, nil, &context)
    case .fetch: break
    }
  }

  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    let words = timer.text.split(separator: " ")
    let number = Int(words[1])!
    switch words[0] {
    case "hedge": for part in PagePart.allCases { askNext(number, part, &context) }
    case "limit": answer(number, &context)
    default: end(number, nil, &context)
    }
  }

  mutating func end(_ call: Int, _ text: String?, _ context: inout Context<Self>) {
    guard let question = questions.removeValue(forKey: call) else { return }
    context.cancelTimer(TimerName("question \(call)"))
    breakers[question.instance]!.record(failed: text == nil, ticket: question.ticket, at: context.uptime)
    if let text { kept[Key(part: question.part, user: question.user)] = Kept(text: text, at: context.uptime) }
    guard let slot = jobs[question.page]?.slots[question.part], slot.fresh == nil else { return }
    jobs[question.page]!.slots[question.part]!.waiting -= 1
    if let text {
      jobs[question.page]!.slots[question.part]!.fresh = text
      favourite[question.part] = question.instance
    } else {
      askNext(question.page, question.part, &context)
    }
    answerIfSettled(question.page, &context)
  }

  mutating func answerIfSettled(_ page: Int, _ context: inout Context<Self>) {
    if jobs[page]?.slots.values.allSatisfy(\.isSettled) == true { answer(page, &context) }
  }

  mutating func answer(_ number: Int, _ context: inout Context<Self>) {
    guard let job = jobs.removeValue(forKey: number) else { return }
    context.cancelTimer(TimerName("hedge \(number)"))
    context.cancelTimer(TimerName("limit \(number)"))
    var page = Page()
    for part in PagePart.allCases {
      if let text = job.slots[part]?.fresh {
        page[part] = .fresh(text)
      } else if let old = kept[Key(part: part, user: job.user)], context.uptime - old.at <= .seconds(60) {
        page[part] = .kept(old.text)
      }
    }
    context.reply(page, to: job.token)
  }
}
