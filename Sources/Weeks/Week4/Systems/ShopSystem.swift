import LabKit

/// A shop's pages show prices, which another service knows and the web server keeps for a while.
///
///     visitors ── page ──► web ── price ──► prices
enum ShopSystem: HiddenSystem {
  static let page = SystemPage.shop

  enum Bug: CaseIterable {
    /// Once the circuit breaker is open it stays open.
    case staysOpen
    /// There is no timeout: whoever waits for a lost answer waits for ever.
    case waitsForEver
    /// What is not answered is asked again at once, and again.
    case asksAgainAndAgain
    /// An answer is taken for one to the question asked last.
    case mixesUpAnswers
    /// A web server that starts asks for all there is at one time.
    case warmsUpAtOnce
  }

  static func build(_ bug: Bug?) -> SystemUnderTest {
    SystemUnderTest(
      page,
      nodes: [
        GivenNode("web") { _, _ in WebServer(bug: bug) }, GivenNode("prices", PriceService.self),
        GivenNode("visitors", ShopVisitors.self),
      ]
    ) { world in
      guard let visitors = world.node(3, as: ShopVisitors.self) else { return [0, 0, 0, 0, 0] }
      return [
        visitors.pages, visitors.oldPrices, visitors.wrongPrices, visitors.questions, visitors.failed,
      ]
    }
  }
}

/// What something costs, as its service said at a time.
private struct Price: Hashable, Codable {
  let item: Int
  let wall: Int
}

private enum ShopMessage: NodeMessage {
  /// A visitor wants to see an item.
  case look(visit: Int, item: Int)
  case page(visit: Int, price: Price)
  /// The service was asked something: those outside keep count.
  case asked
  case question(call: Int, item: Int)
  case answer(call: Int, price: Price)

  var kind: String { "shop" }
}

private struct PriceService: SystemNode {
  typealias Message = ShopMessage

  init(id: NodeID, members: [NodeID]) {}

  mutating func start(from disk: Disk, _ context: inout Context<Self>) {}
  mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {}

  mutating func receive(_ message: ShopMessage, from sender: NodeID, _ context: inout Context<Self>) {
    guard case .question(let call, let item) = message else { return }
    let wall = Int(context.wall / .milliseconds(1))
    context.send(.answer(call: call, price: Price(item: item, wall: wall)), to: sender)
  }
}

private struct WebServer: SystemNode {
  typealias Message = ShopMessage

  private struct Question: Hashable {
    let item: Int
    var tries: Int
  }

  private static let fresh = Duration.seconds(1)

  private let bug: ShopSystem.Bug?
  private var kept: [Int: Price] = [:]
  private var keptAt: [Int: Duration] = [:]
  /// Who waits for an item's price.
  private var visits: [Int: [Int]] = [:]
  private var questions: [Int: Question] = [:]
  private var latest: Int?
  private var failures = 0
  private var openUntil: Duration?

  init(id: NodeID, members: [NodeID]) { self.init(bug: nil) }
  init(bug: ShopSystem.Bug?) { self.bug = bug }

  mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    if bug == .warmsUpAtOnce { for item in 1...100 { begin(item, &context) } }
  }

  mutating func receive(_ message: ShopMessage, from sender: NodeID, _ context: inout Context<Self>) {
    switch message {
    case .look(let visit, let item): look(visit, item, &context)
    case .answer(let call, let price):
      let question = bug == .mixesUpAnswers ? latest ?? call : call
      guard let item = questions.removeValue(forKey: question)?.item else { return }
      context.cancelTimer(TimerName("\(question)"))
      failures = 0
      openUntil = nil
      kept[item] = price
      keptAt[item] = context.uptime
      show(item, &context)
    default: return
    }
  }

  private mutating func look(_ visit: Int, _ item: Int, _ context: inout Context<Self>) {
    visits[item, default: []].append(visit)
    if let keptAt = keptAt[item], context.uptime - keptAt < Self.fresh { return show(item, &context) }
    // One question is enough for all who wait.
    if questions.values.contains(where: { $0.item == item }) { return }
    if let openUntil, context.uptime < openUntil || bug == .staysOpen { return show(item, &context) }
    begin(item, &context)
  }

  private mutating func begin(_ item: Int, _ context: inout Context<Self>) {
    let call = context.random(in: 1...1 << 60)
    questions[call] = Question(item: item, tries: bug == .asksAgainAndAgain ? 12 : 2)
    ask(call, &context)
  }

  private mutating func ask(_ call: Int, _ context: inout Context<Self>) {
    guard let question = questions[call] else { return }
    latest = call
    questions[call]?.tries -= 1
    context.send(.question(call: call, item: question.item), to: 2)
    context.send(.asked, to: 3)
    if bug == .waitsForEver { return }
    context.setTimer(
      TimerName("\(call)"), after: .milliseconds(bug == .asksAgainAndAgain ? 25 : 200))
  }

  mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    guard let call = Int(timer.text), let question = questions[call] else { return }
    if question.tries > 0 { return ask(call, &context) }
    questions[call] = nil
    failures += 1
    if failures >= 3, bug != .asksAgainAndAgain { openUntil = context.uptime + .seconds(1) }
    show(question.item, &context)
  }

  /// Answers all who wait for an item with what there is.
  private mutating func show(_ item: Int, _ context: inout Context<Self>) {
    guard let price = kept[item] else {
      visits[item] = nil
      return
    }
    for visit in visits.removeValue(forKey: item) ?? [] {
      context.send(.page(visit: visit, price: price), to: 3)
    }
  }
}

/// Look at ten items a second, and once more at what does not come.
private struct ShopVisitors: SystemNode {
  typealias Message = ShopMessage

  private struct Visit: Hashable {
    let item: Int
    var looks = 1
  }

  private static let oldMilliseconds = 3_000

  private var visits = 0
  private var waiting: [Int: Visit] = [:]
  private(set) var pages = 0
  private(set) var oldPrices = 0
  private(set) var wrongPrices = 0
  private(set) var questions = 0
  private(set) var failed = 0

  init(id: NodeID, members: [NodeID]) {}

  mutating func start(from disk: Disk, _ context: inout Context<Self>) { rest(&context) }

  private func rest(_ context: inout Context<Self>) {
    context.setTimer("next", after: .milliseconds(context.random(in: 80...120)))
  }

  mutating func receive(_ message: ShopMessage, from sender: NodeID, _ context: inout Context<Self>) {
    if case .asked = message { questions += 1 }
    guard case .page(let visit, let price) = message,
      let item = waiting.removeValue(forKey: visit)?.item
    else { return }
    pages += 1
    if price.item != item { wrongPrices += 1 }
    if Int(context.wall / .milliseconds(1)) - price.wall > Self.oldMilliseconds { oldPrices += 1 }
  }

  mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    if let visit = Int(timer.text) { return lookAgain(visit, &context) }
    visits += 1
    waiting[visits] = Visit(item: context.random(in: 1...5))
    look(visits, &context)
    rest(&context)
  }

  private mutating func lookAgain(_ visit: Int, _ context: inout Context<Self>) {
    guard let looks = waiting[visit]?.looks else { return }
    if looks == 2 {
      waiting[visit] = nil
      failed += 1
      return
    }
    waiting[visit]?.looks += 1
    look(visit, &context)
  }

  private func look(_ visit: Int, _ context: inout Context<Self>) {
    guard let item = waiting[visit]?.item else { return }
    context.send(.look(visit: visit, item: item), to: 1)
    context.setTimer(TimerName("\(visit)"), after: .milliseconds(500))
  }
}
