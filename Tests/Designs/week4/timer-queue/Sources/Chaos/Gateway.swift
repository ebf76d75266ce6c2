import LabKit

/// Builds pages from three services. Stage 4C.
///
/// Each part prefers the instance that answered first last time, and hedges with the other one.
public struct Gateway: GatewayNode {
  private enum Event: Hashable {
    case hedge(page: Int)
    case deadline(page: Int)
    case timeout(fetch: Int)
  }

  private struct Slot: Hashable {
    var asked: [NodeID] = []
    var inFlight: Int = 0
    var fresh: String?

    var isSettled: Bool { fresh != nil || inFlight == 0 }
  }

  private struct Job: Hashable {
    let user: String
    let token: Token
    var slots: [PagePart: Slot] = [:]
  }

  private struct Fetch: Hashable {
    let page: Int
    let part: PagePart
    let user: String
    let instance: NodeID
    let ticket: Int
    let sentAt: Duration
  }

  private static let settings: BreakerSettings = BreakerSettings(limit: .inARow(3), openMilliseconds: 1_000)

  private var jobs: [Int: Job] = [:]
  private var fetches: [Int: Fetch] = [:]
  private var breakers: [NodeID: CircuitBreaker] = [:]
  private var preferred: [PagePart: NodeID] = [:]
  private var cache: PieceCache = PieceCache()
  private var timers: TimerQueue<Event> = TimerQueue()
  private var lastNumber: Int = 0

  /// Creates a gateway with closed breakers and an empty cache.
  public init(id: NodeID, members: [NodeID]) {
    for instance in PagePart.allCases.flatMap(\.instances) {
      breakers[instance] = CircuitBreaker(Self.settings)
    }
  }

  /// What diagrams show.
  public var status: GatewayStatus {
    GatewayStatus(
      pages: jobs.count, resting: breakers.values.count { if case .open = $0.phase { true } else { false } },
      kept: cache.count)
  }

  /// Does nothing, because a gateway has no durable state.
  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {}

  /// Requests all parts of a page.
  public mutating func handle(_ request: PageRequest, replyTo token: Token, _ context: inout Context<Self>) {
    lastNumber += 1
    let page = lastNumber
    jobs[page] = Job(user: request.user, token: token)
    for part in PagePart.allCases {
      jobs[page]?.slots[part] = Slot()
      askNextInstance(page, part, &context)
    }
    timers.schedule(.hedge(page: page), after: .milliseconds(62), &context)
    timers.schedule(.deadline(page: page), after: .milliseconds(255), &context)
    replyIfSettled(page, &context)
  }

  /// Ends a fetch. A corrupted piece is a failure.
  public mutating func receive(_ message: PageMessage, from sender: NodeID, _ context: inout Context<Self>) {
    switch message {
    case .piece(let piece, let call): end(call, piece.isIntact ? piece.text : nil, &context)
    case .failure(let call): end(call, nil, &context)
    case .fetch: break
    }
  }

  /// Handles the hedges, deadlines and timeouts that are due.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    while let event = timers.popDue(&context) {
      switch event {
      case .hedge(let page): for part in PagePart.allCases { askNextInstance(page, part, &context) }
      case .deadline(let page): reply(page, &context)
      case .timeout(let fetch): end(fetch, nil, &context)
      }
    }
  }

  private mutating func askNextInstance(_ page: Int, _ part: PagePart, _ context: inout Context<Self>) {
    guard let job = jobs[page], let slot = job.slots[part], slot.fresh == nil else { return }
    let order = preferred[part] == part.instances.last ? part.instances.reversed() : part.instances
    for instance in order where !slot.asked.contains(instance) {
      guard let ticket = breakers[instance]?.ticket(at: context.uptime) else { continue }
      lastNumber += 1
      fetches[lastNumber] = Fetch(
        page: page, part: part, user: job.user, instance: instance, ticket: ticket, sentAt: context.uptime)
      jobs[page]?.slots[part]?.asked.append(instance)
      jobs[page]?.slots[part]?.inFlight += 1
      context.send(.fetch(part, user: job.user, call: lastNumber), to: instance)
      timers.schedule(.timeout(fetch: lastNumber), after: .milliseconds(280), &context)
      return
    }
  }

  private mutating func end(_ call: Int, _ text: String?, _ context: inout Context<Self>) {
    guard let fetch = fetches.removeValue(forKey: call) else { return }
    breakers[fetch.instance]?.record(failed: text == nil, ticket: fetch.ticket, at: context.uptime)
    if let text { cache.store(text, fetch.part, of: fetch.user, requestedAt: fetch.sentAt) }
    guard let slot = jobs[fetch.page]?.slots[fetch.part], slot.fresh == nil else { return }
    jobs[fetch.page]?.slots[fetch.part]?.inFlight -= 1
    if let text {
      jobs[fetch.page]?.slots[fetch.part]?.fresh = text
      preferred[fetch.part] = fetch.instance
    } else {
      askNextInstance(fetch.page, fetch.part, &context)
    }
    replyIfSettled(fetch.page, &context)
  }

  private mutating func replyIfSettled(_ page: Int, _ context: inout Context<Self>) {
    if jobs[page]?.slots.values.allSatisfy(\.isSettled) == true { reply(page, &context) }
  }

  private mutating func reply(_ number: Int, _ context: inout Context<Self>) {
    guard let job = jobs.removeValue(forKey: number) else { return }
    var page = Page()
    for part in PagePart.allCases {
      let fresh = job.slots[part]?.fresh.map(Section.fresh)
      page[part] = fresh ?? cache.section(part, of: job.user, at: context.uptime)
    }
    context.reply(page, to: job.token)
  }
}
