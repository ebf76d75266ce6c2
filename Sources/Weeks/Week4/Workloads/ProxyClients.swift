import Checkers
import LabKit
import Runner
import Workloads

/// Clients that call two services through proxies. They also tell the services how to respond.
final class ProxyClients: Workload {
  static let services = [1, 2]
  static let names = ["users", "orders"]
  /// The proxy in front, and the one behind it.
  static let front = 3
  static let back = 4
  static let chain: [Int] = [front, back]
  /// A message on an ordinary link takes no longer.
  static let delayMicroseconds = 10_000

  let trial: Trial
  let settings: ProxySettings
  let checker: ProxyChecker
  /// What each proxy is told at the start.
  var settingsByProxy: [Int: ProxySettings]
  private(set) var count: Int = 0

  var invariants: [Invariant] { [Invariant(.everything, checker.see)] }

  /// Creates clients for two proxies with the same settings, or for one that is checked against the model.
  ///
  /// - Parameter tested: The proxy that the model checks. The other one then only forwards.
  init(_ trial: Trial, _ settings: ProxySettings, modelling tested: Int?) {
    self.trial = trial
    self.settings = settings
    // Only the model can judge the random phases.
    if tested == nil { trial.cancelHandOver() }
    let unlimited = ProxySettings(attemptMilliseconds: 1_000_000, retryReserve: 0, permits: 1_000)
    settingsByProxy = Dictionary(
      uniqueKeysWithValues: Self.chain.map { ($0, tested == nil || tested == $0 ? settings : unlimited) })
    checker = ProxyChecker(trial, settings, modelling: tested)
  }

  /// Draws the proxy that a run checks against the model, if any.
  static func drawModelledProxy(_ trial: Trial) -> Int? {
    Swarm(trial).shape("modelled-proxy", nil, or: front, back)
  }

  /// The route through only the tested proxy.
  var directRoute: [Int] { [checker.modelledProxy ?? Self.front] }

  /// A route that ends at the tested proxy. The back proxy gets these calls from the front proxy.
  var testedRoute: [Int] { checker.modelledProxy == Self.back ? Self.chain : directRoute }

  /// Boots all nodes, and tells both proxies their settings.
  func start() throws {
    try trial.start()
    try trial.always {
      for (proxy, settings) in settingsByProxy.sorted(by: { $0.key < $1.key }) {
        let request = trial.send(ProxyRequest.use(settings), to: proxy)
        try trial.advance(milliseconds: 1)
        try checker.requireAcknowledgment(of: request)
      }
    }
  }

  /// Tells a service how it is to be with all that it is told nothing else of.
  func setMood(of service: Int, _ outcome: Manner.Outcome, milliseconds: Int = 0) {
    trial.arrange(Manner(question: "", outcome, milliseconds: milliseconds), at: Self.services[service])
  }

  /// Asks something of a service, through some proxies, now. `manners` is how the service is to deal with it, each time that it
  /// is asked. Returns the call's name.
  @discardableResult
  func ask(
    _ service: Int, through proxies: [Int], within milliseconds: Int,
    _ repetition: ProxyCall.Repetition = .freely, manners: [(Manner.Outcome, milliseconds: Int)] = []
  ) -> String {
    trial.note(operation: repetition == .never ? "unrepeatable-call" : "repeatable-call")
    count += 1
    let name = "c\(count)"
    for (place, manner) in manners.enumerated() {
      trial.arrange(
        Manner(question: name, manner.0, milliseconds: manner.milliseconds, ask: place + 1),
        at: Self.services[service])
    }
    let route = proxies.dropFirst() + [Self.services[service]]
    let call = ProxyCall(
      question: name, route: route.map { NodeID($0) }, timeLeft: .milliseconds(milliseconds),
      repetition: repetition)
    let request = trial.send(ProxyRequest.call(call), to: proxies[0], afterMicroseconds: 1)
    checker.calls[request.number] = ProxyRules.Call(
      name: name, askedAt: trial.nowMicroseconds + 1, limit: milliseconds * 1_000,
      repetition: ProxyRules.Call.Repetition(repetition), proxies: proxies, service: Self.names[service])
    return name
  }

  /// Any repetition.
  func repetition() -> ProxyCall.Repetition {
    switch trial.choices.next(in: 0...2) {
    case 0: .freely
    case 1: .withKey("k\(count + 1)")
    default: .never
    }
  }

  /// Waits until the time of every call is over.
  func settle(milliseconds: Int) throws {
    try trial.always {
      try trial.advance(milliseconds: milliseconds + ProxyBounds.marginMilliseconds + 1)
      try checker.requireEndings()
    }
  }

  func endFaults() {
    trial.healNetwork()
    for service in Self.services.indices { setMood(of: service, .answers) }
  }

  /// As many simultaneous calls as there are permits and queue slots must all be answered.
  func requireGoals() throws {
    if checker.modelledProxy != nil { return try requireCapacity() }
    // Whatever was under way is over.
    try settle(milliseconds: 5_000)
    for (service, proxies) in [(0, [Self.front]), (1, [Self.front]), (0, [Self.front, Self.back])] {
      guard !trial.lostNodes.contains(Self.services[service]) else { continue }
      let names = (0..<settings.permits + settings.places).map { _ in
        ask(service, through: proxies, within: 5_000)
      }
      try trial.advance(milliseconds: 4_000)
      try checker.requireAnswered(names, by: service)
    }
  }
}
