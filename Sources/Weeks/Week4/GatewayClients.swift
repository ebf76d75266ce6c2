import Checkers
import LabKit
import Runner
import Workloads

/// Clients who ask a gateway for pages, while the judge watches what the instances answer.
final class GatewayClients {
  /// A page, as its client has got it.
  struct Told {
    let page: Page
    let user: String
    let askedAt: Int
    let at: Int

    /// The instances that serve a part of this page, and the page's user.
    func subjects(of part: PagePart) -> [Subject] {
      part.instances.map { Subject(.member, $0) } + [Subject(.key, user)]
    }
  }

  static let gateway = 7
  static let instances = PagePart.allCases.flatMap(\.instances).map(\.number)
  /// A message there and one back, on ordinary links.
  static let wayMicroseconds = 20_000
  /// A client may be told so much late, and a piece have been on its way for as long.
  static let marginMicroseconds = 20_000

  let trial: Trial
  private(set) var rules = GatewayRules(
    limit: GatewayBounds.limitMilliseconds * 1_000, margin: marginMicroseconds,
    oldest: GatewayBounds.keptSeconds * 1_000_000)
  private var count = 0
  /// What clients have asked, by request.
  private var asked: [Int: (name: String, user: String, at: Int)] = [:]
  /// What they have been told, by request.
  private(set) var told: [Int: Told] = [:]
  /// How often the gateway has asked each instance.
  private var askCounts: [Int: Int] = [:]
  private(set) var lastAskedMicroseconds: [Int: Int] = [:]
  /// The first users' names.
  private let names: [String]
  /// In composed seeds, the intact text of each message that an instance has sent, if it has one.
  private var sentTexts: [Int: [String?]] = [:]
  /// The instance whose handler is running, and the text that it is about to send.
  private var sender: (node: Int, text: String?) = (0, nil)

  /// How often the gateway has asked an instance.
  var asks: Int { askCounts.values.reduce(0, +) }

  func asks(to instances: [Int]) -> Int { instances.reduce(0) { $0 + askCounts[$1, default: 0] } }

  init(_ trial: Trial) {
    self.trial = trial
    names = Swarm(trial).names("users", (1...9).map { "u\($0)" })
    trial.observe = { [unowned self] time, record in try observe(time, record) }
  }

  // MARK: Clients

  func start() throws { try trial.start() }

  /// Checks the cache on every page from now on. A gateway that keeps the last answer to arrive may count a piece's age from an
  /// older request that was delayed, so this leaves a few seconds of slack.
  func checkCacheOnEveryPage() { rules.minCacheLifetime = (GatewayBounds.keptSeconds - 8) * 1_000_000 }

  /// Asks for a page, now. Returns the request.
  @discardableResult
  func ask(for user: Int) -> Int {
    trial.note(operation: "page")
    count += 1
    let request = trial.request(
      PageRequest(user: name(of: user)), to: Self.gateway, afterMicroseconds: 1)
    asked[request] = (name: "p\(count)", user: name(of: user), at: trial.nowMicroseconds + 1)
    return request
  }

  func name(of user: Int) -> String { names.indices.contains(user - 1) ? names[user - 1] : "u\(user)" }

  /// Tells some instances how they are from now on.
  func setMood(of instances: [Int], _ mood: InstanceMood) {
    for instance in instances { trial.arrange(mood, at: instance) }
  }

  /// Waits until every page must have been answered.
  func settle() throws {
    try trial.always {
      try trial.advance(milliseconds: GatewayBounds.limitMilliseconds + 2 * Self.marginMicroseconds / 1_000)
      try blaming(Self.gateway) { try rules.requireAnswers(at: trial.nowMicroseconds) }
    }
  }

  // MARK: Watching

  private func observe(_ time: Int, _ record: TraceRecord) throws {
    if trial.isComposed { trackPieces(time, record) }
    switch record {
    case .requested(_, _, let request):
      guard let (name, user, _) = asked[request] else { return }
      rules.asked(request, name, for: user, at: time)
    case .replied(_, _, let request, true, let body):
      guard let (_, user, askedAt) = asked[request] else { return }
      let page = try Page(wireBytes: body)
      try blaming(Self.gateway) {
        try rules.requireAnswers(at: time)
        let sections = PagePart.allCases.map { (part: "\($0)", GatewayRules.Section(page[$0])) }
        try rules.told(request, sections, at: time)
      }
      told[request] = Told(page: page, user: user, askedAt: askedAt, at: time)
    case .output(let node, let body) where Self.instances.contains(node):
      let served = try ServedPiece(wireBytes: body)
      rules.answered(
        served.text, GatewayRules.Answer(part: "\(served.part)", user: served.user, at: time))
      sender.text = served.text
    case .sent(let receiver, _, _) where receiver != Self.gateway:
      askCounts[receiver, default: 0] += 1
      lastAskedMicroseconds[receiver] = time
    case .started, .delivered, .timerFired, .sent, .timerSet, .timerCancelled, .persisted, .replied, .output,
      .status, .log, .crashed, .paused, .resumed, .lost, .faultChanged, .continued, .weighed, .diskWeighed,
      .source:
      return
    }
  }

  /// Finds when each piece reaches the gateway, which a faulty link may delay for seconds.
  private func trackPieces(_ time: Int, _ record: TraceRecord) {
    switch record {
    case .delivered(Self.gateway, let instance, _, let number):
      if let text = sentTexts[instance]?.dropFirst(number - 1).first ?? nil { rules.received(text, at: time) }
      sender = (Self.gateway, nil)
    case .delivered(let node, _, _, _), .timerFired(let node, _): sender = (node, nil)
    case .sent(Self.gateway, _, _): sentTexts[sender.node, default: []].append(sender.text)
    case .started, .requested, .sent, .timerSet, .timerCancelled, .persisted, .replied, .output, .status,
      .log, .crashed, .paused, .resumed, .lost, .faultChanged, .continued, .weighed, .diskWeighed, .source:
      return
    }
  }

  func broken(_ requirement: Requirement, _ seen: Text, subjects: [Subject]) -> Violation {
    Violation(requirement, seen: seen, subjects: subjects, nodes: [NodeID(Self.gateway)])
  }
}

extension GatewayRules.Section {
  fileprivate init(_ section: Section) {
    switch section {
    case .fresh(let text): self = .fresh(text)
    case .kept(let text): self = .kept(text)
    case .missing: self = .missing
    }
  }
}

extension Section {
  var isFresh: Bool { if case .fresh = self { true } else { false } }
}
