import LabKit
import Runner
import WeekSupport

/// Faults at the two moments of a membership change when a record has the fewest copies: its transfer and its removal.
extension StoreClients {
  /// Removes a member that crashes while it handles the closing view, and accepts writes before it gets that view again.
  func removeWithCrashOnClosing(_ node: Int, _ service: ViewService) throws {
    service.first = node
    try change(
      service, to: service.members.filter { $0 != node },
      whenClosing: {
        try settle()
        let isEarly = trial.choices.chance(partsPerMillion: 500_000)
        strike(node, occurrence: 1) { hit, _ in isEarly ? hit.afterFirstWrite : 0...hit.effects.count }
        try service.serve()
        try trial.advance(milliseconds: 1)
        if !trial.isUp[node] { trial.note(situation: "crash-while-dropping-records") }
        try raiseTheFallen()
        for key in restingKeys { try write(key, by: 1, through: node) }
      })
    trial.crash(node)
  }

  /// Adds a node that restarts in every handler in which it sends or persists something before its last write.
  func addWithRestartsBeforeWrites(_ node: Int, _ service: ViewService) throws {
    var strike: Int? = trial.strikeHalfway(node, restarts: true)
    func endStrike() { if let watch = strike.take() { trial.unwatch(watch) } }
    try change(service, to: service.members + [node]) { milliseconds in
      if milliseconds >= 1_500 || service.next == nil { endStrike() }
      if !trial.isUp[node] { trial.boot(node) }
      return strike != nil
    }
    endStrike()
  }

  /// Removes a member that accepts sloppy writes alone after it has transferred its records, and may restart then.
  func removeWithWritesAfterTransfer(_ node: Int, _ service: ViewService) throws {
    service.delayMilliseconds = 0...0
    try change(
      service, to: service.members.filter { $0 != node },
      whenClosing: {
        try settle()
        for key in restingKeys { try read(key, through: node) }
        trial.isolate([node])
        for key in restingKeys where try write(key, through: node, quorum: 1) == .stored {
          trial.note(situation: "sloppy-put-after-transfer")
        }
        try trial.advance(milliseconds: StoreBounds.answerMilliseconds)
        if trial.choices.chance(partsPerMillion: 500_000) {
          trial.crash(node)
          trial.boot(node)
        }
        trial.heal()
      })
    trial.crash(node)
  }
}
