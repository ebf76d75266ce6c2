import Checkers
import LabKit
import Runner
import Workloads

/// A page, as its client has got it.
struct ServedPage {
  let page: Page
  let user: String
  let askedAt: Int
  let at: Int

  /// The instances that serve a part of this page, and the page's user.
  func subjects(of part: PagePart) -> [Subject] {
    part.instances.map { Subject(.member, $0) } + [Subject(.key, user)]
  }
}

/// Checks each page against what the instances have answered.
final class GatewayChecker: RunChecker {
  let trial: Trial
  let defaultNodes: [Int] = [GatewayClients.gateway]
  private(set) var rules: GatewayRules = GatewayRules(
    limit: GatewayBounds.limitMilliseconds * 1_000, margin: GatewayClients.marginMicroseconds,
    oldest: GatewayBounds.keptSeconds * 1_000_000)
  /// The pages that clients have received, by request.
  private(set) var served: [Int: ServedPage] = [:]
  /// When the gateway last called each instance.
  private(set) var lastAskedMicroseconds: [Int: Int] = [:]
  /// What clients have asked for, by request.
  private var asked: [Int: (name: String, user: String, at: Int)] = [:]
  private var askCounts: [Int: Int] = [:]
  /// The intact text of each message that has one. A faulty link may delay it for seconds.
  private var sentTexts: [LinkMessage: String] = [:]
  /// The text that the current handler is about to send.
  private var pendingText: String?

  init(_ trial: Trial) { self.trial = trial }

  /// Checks the cache on every page from now on. A gateway that keeps the last answer to arrive may count a piece's age from an
  /// older request that was delayed, so this leaves a few seconds of slack.
  func checkCacheOnEveryPage() { rules.minCacheLifetime = (GatewayBounds.keptSeconds - 8) * 1_000_000 }

  /// Records a request for a page.
  func expect(_ request: SentRequest, for user: String) {
    asked[request.number] = (name: "p\(asked.count + 1)", user: user, at: request.callMicroseconds)
  }

  /// The page that answered a request; nil if none has come.
  func page(for request: SentRequest) -> ServedPage? { served[request.number] }

  /// How often the gateway has called some instances.
  func asks(to instances: [Int]) -> Int { instances.reduce(0) { $0 + askCounts[$1, default: 0] } }

  /// Every page whose time is over must have been served.
  func requireAnswers(at time: Int) throws {
    try blaming(defaultNodes) { try rules.requireAnswers(at: time) }
  }

  func see(_ event: TraceEvent) throws {
    let time = event.microseconds
    if event.endsHandler { pendingText = nil }
    switch event.kind {
    case .requested(let request):
      guard let (name, user, _) = asked[request] else { return }
      rules.asked(request, name, for: user, at: time)
    case .replied(let request, let body):
      guard let (_, user, askedAt) = asked[request] else { return }
      let page = try Page(wireBytes: body)
      try requireAnswers(at: time)
      let sections = PagePart.allCases.map { (part: "\($0)", GatewayRules.Section(page[$0])) }
      try blaming(defaultNodes) { try rules.told(request, sections, at: time) }
      served[request] = ServedPage(page: page, user: user, askedAt: askedAt, at: time)
    case .output(let body) where event.node != GatewayClients.gateway:
      let piece = try ServedPiece(wireBytes: body)
      rules.answered(piece.text, GatewayRules.Answer(part: "\(piece.part)", user: piece.user, at: time))
      pendingText = piece.text
    case .sent(let message, _) where message.to != GatewayClients.gateway:
      askCounts[message.to, default: 0] += 1
      lastAskedMicroseconds[message.to] = time
    case .sent(let message, _): sentTexts[message.id] = pendingText
    case .received(let message):
      if let text = sentTexts[message.id] { rules.received(text, at: time) }
    default: return
    }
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
