import LabKit
import Platform
import Runner

/// The faults of a private scenario.
extension Nemesis {
  /// Takes the script's next step. Returns the milliseconds until the one after it, if the script sets them.
  func followScript() throws -> Int? {
    trial.hasFollowedFaultScript = true
    continuation.take()?()
    let step = trial.faultScript[scriptedSteps % trial.faultScript.count]
    scriptedSteps += 1
    switch step.action {
    case .crash: trial.crash(try node(step.victim, among: targets.restartable))
    case .crashInHandler: crashInHandler(try node(step.victim, among: targets.restartable))
    case .restart: restart([try node(step.victim, among: targets.restartable)])
    case .isolate: isolate(try node(step.victim, among: targets.connected))
    case .cutOneWay: cutOneWay(try node(step.victim, among: targets.connected))
    case .delay: delayMessages(of: try node(step.victim, among: targets.connected))
    case .lossy:
      var link = LinkProfile.harsh
      if !targets.allowsDuplicates { link.duplicationPartsPerMillion = 0 }
      setLinks(of: try node(step.victim, among: targets.connected), to: link)
    case .partition: partition()
    case .repair:
      try restartCrashedNodes()
      healNetwork()
    }
    try trial.pass(milliseconds: 1)
    return step.milliseconds.map { trial.choices.next(in: $0) }
  }

  private func node(_ victim: ScenarioVariation.Victim, among allowed: [Int]) throws -> Int {
    guard !allowed.isEmpty else {
      throw LabError("the script crashes a node, and this scenario allows no crashes")
    }
    var wanted: Int?
    switch victim {
    case .preferred: wanted = preferredVictim()
    case .same: wanted = lastVictim
    case .random: break
    case .node(let number):
      guard allowed.contains(number) else {
        throw LabError(
          "the script names n\(number), and this scenario allows that fault only at the nodes \(allowed)")
      }
      wanted = number
    }
    let node = allowed.first { $0 == wanted } ?? trial.choices.element(of: allowed)
    lastVictim = node
    return node
  }
}
