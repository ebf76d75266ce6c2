import LabKit
import Runner

/// How a nemesis continues a script.
extension Nemesis {
  /// So many of the first faults aim at the script's nodes.
  static let aimedFaults: Int = 3

  /// Tests the state that the script has left, before random faults change it: keeps it for a long time, or restarts a node
  /// that is involved in it.
  func continueScript(after handOver: HandOver, work: Work) throws {
    trial.note(situation: "script-handed-over")
    // Clients must know which nodes the script's last step has left up.
    try trial.pass(milliseconds: 1)
    var wait = handOver.waitMilliseconds
    if wait == 0, trial.choices.chance(partsPerMillion: 80_000) {
      wait = lasting.maxOutageSeconds * 1_000 / trial.choices.element(of: [3, 6, 12])
    }
    if wait > 0 { try hold(milliseconds: wait, work: work) }

    let nodes = handOver.nodes.filter(targets.restartable.contains)
    guard !nodes.isEmpty else { return }
    let node = trial.choices.element(of: nodes)
    switch trial.choices.next(in: 0...3) {
    case 0: return
    case 1: restart([node])
    default: restartAfterNextHandlers(node)
    }
    try trial.pass(milliseconds: 1)
    try work(trial.choices.next(in: 20...300))
  }

  /// Restarts a node after each of its next few handlers of one kind, which loses whatever they did not persist.
  private func restartAfterNextHandlers(_ node: Int) {
    guard trial.takesFault(.crash) else { return }
    let event = trial.choices.element(of: [Watch.Event.persisted, .persisted, .sent, .replied])
    let watch = trial.watch(Watch(event, on: node, maximumHits: trial.choices.next(in: 1...5))) {
      [unowned trial] hit, _ in
      trial.applyFirst(hit.effects.count)
      trial.commandAlways(.crash(node: node))
      trial.commandAlways(.boot(node: node))
    }
    followUps.keep(watch)
    trial.commandAlways(.boot(node: node))
  }

  /// Lets a long time pass under the faults that are in effect.
  func hold(milliseconds: Int, work: Work) throws {
    try trial.wait(milliseconds: milliseconds, idle: lasting.idle, work: work)
  }
}
