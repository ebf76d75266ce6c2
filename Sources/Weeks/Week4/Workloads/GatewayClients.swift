import Checkers
import LabKit
import Runner
import Workloads

/// Clients that ask a gateway for pages. They also tell the instances how to respond.
final class GatewayClients: Workload {
  static let gateway = 7
  static let instances = PagePart.allCases.flatMap(\.instances).map(\.number)
  /// A message there and one back, on ordinary links.
  static let wayMicroseconds = 20_000
  /// A client may be told so much late, and a piece have been on its way for as long.
  static let marginMicroseconds = 20_000

  let trial: Trial
  let checker: GatewayChecker
  /// The first users' names.
  private let names: [String]

  var invariants: [Invariant] { [Invariant(.everything, checker.see)] }

  init(_ trial: Trial) {
    self.trial = trial
    names = Swarm(trial).names("users", (1...9).map { "u\($0)" })
    checker = GatewayChecker(trial)
  }

  /// Asks for a page, now.
  @discardableResult
  func ask(for user: Int) -> SentRequest {
    trial.note(operation: "page")
    let request = trial.send(
      PageRequest(user: name(of: user)), to: Self.gateway, afterMicroseconds: 1, isStep: true)
    checker.expect(request, for: name(of: user))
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
      try checker.requireAnswers(at: trial.nowMicroseconds)
    }
  }

}
