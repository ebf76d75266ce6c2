import LabKit
import Localization
import Runner

/// 4C.promise: a monkey is at work, clients ask for pages all the time, and all seeds together say how well the gateway does.
struct GatewayPromise {
  private static let warmUpMilliseconds = 5_000
  static let lengthMilliseconds = 65_000
  private static let users = 40
  private static let healthy = InstanceMood(lagPermille: 20, lagMilliseconds: 250)

  let clients: GatewayClients
  private(set) var monkey: ChaosMonkey

  var trial: Trial { clients.trial }

  init(_ clients: GatewayClients) {
    self.clients = clients
    monkey = ChaosMonkey(
      clients.trial, targets: GatewayClients.instances,
      times: Self.warmUpMilliseconds..<Self.lengthMilliseconds,
      intervalMilliseconds: 2_000, percent: 10, lengthMilliseconds: 1_000...4_000, healthy: Self.healthy)
  }

  mutating func run() throws {
    clients.setMood(of: GatewayClients.instances, Self.healthy)
    var pages = 0
    while trial.nowMilliseconds < Self.lengthMilliseconds {
      monkey.act(in: clients, at: trial.nowMilliseconds)
      clients.ask(for: pages % Self.users)
      pages += 1
      try trial.advance(milliseconds: trial.choices.next(in: 20...80))
    }
    try clients.settle()
    trial.tally = tally
  }

}
