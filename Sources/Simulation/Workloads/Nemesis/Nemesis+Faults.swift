import LabKit
import Runner

/// The faults that every week has.
extension Nemesis {
  /// A delayed message may outlive several restarts and elections.
  private static let maxDelayMicroseconds: Int = 3_000_000

  var crashFaults: [Fault] {
    [
      { [unowned self] in trial.crash($0) },
      { [unowned self] in crashInHandler($0) },
      { [unowned self] in restart([$0]) },
      { [unowned self] in restart(trial.choices.chance(partsPerMillion: 300_000) ? targets.crashable : [$0])
      },
    ]
  }

  var networkFaults: [Fault] {
    let cuts: [Fault] = [
      { [unowned self] in isolate($0) },
      { [unowned self] _ in partition() },
      { [unowned self] in cutOneWay($0) },
    ]
    var faults = targets.allowsPartitions ? cuts : []
    if targets.allowsUnreliableLinks {
      faults.append { [unowned self] in setLinks(of: $0, to: targets.allowed(of: swarm.link())) }
    }
    if targets.allowsDelays { faults.append { [unowned self] in delayMessages(of: $0) } }
    return faults
  }

  func crashInHandler(_ node: Int) {
    guard targets.crashable.contains(node) else { return trial.crash(node) }
    let event = trial.choices.element(of: [Watch.Event.persisted, .persisted, .sent, .replied])
    followUps.keep(trial.crash(on: Watch(event, on: node, occurrence: trial.choices.next(in: 1...6))))
  }

  func restart(_ nodes: [Int]) {
    guard trial.takesFault(.crash) else { return }
    for node in nodes { trial.commandAlways(.crash(node: node)) }
    for node in nodes { trial.commandAlways(.boot(node: node)) }
  }

  func isolate(_ node: Int) { cut { $0 == node || $1 == node } }

  func partition() {
    let shuffled = trial.choices.shuffled(targets.connected)
    let side = shuffled.prefix(trial.choices.next(in: 1...max(1, shuffled.count - 1)))
    cut { side.contains($0) != side.contains($1) }
  }

  func cutOneWay(_ node: Int) {
    let canSend = trial.choices.chance(partsPerMillion: 500_000)
    cut { from, to in (canSend ? to : from) == node }
  }

  /// Replaces the current partition.
  func cut(where isCut: (_ from: Int, _ to: Int) -> Bool) {
    guard trial.takesFault(.partition) else { return }
    for (from, to) in targets.links { trial.commandAlways(.cut(from: from, to: to, isCut(from, to))) }
  }

  /// Changes the links to and from a node, or all of them.
  func setLinks(of node: Int? = nil, to profile: LinkProfile) {
    guard profile == LinkProfile() || trial.takesFault(.link) else { return }
    for (from, to) in targets.links where node == nil || node == from || node == to {
      trial.commandAlways(.setLink(from: from, to: to, profile))
    }
  }

  /// Keeps some of a node's messages in flight for seconds, and restarts the node before they arrive.
  func delayMessages(of node: Int) {
    setLinks(
      of: node,
      to: LinkProfile(
        duplicationPartsPerMillion: targets.allowsDuplicates ? 1_000_000 : 0, tailPartsPerMillion: 500_000,
        tailMicroseconds: Self.maxDelayMicroseconds))
    continuation = { [unowned self] in
      setLinks(of: node, to: LinkProfile())
      if usualLink != LinkProfile() { setLinks(of: node, to: usualLink) }
      guard crashesNodes, targets.restartable.contains(node) else { return }
      trial.note(situation: "restart-with-delayed-messages")
      restart([node])
      didRestartWithDelayedMessages(node)
    }
  }
}
