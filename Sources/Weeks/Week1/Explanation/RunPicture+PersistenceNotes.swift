import Checkers
import Diagnosis

/// Notes where the term, the vote or the log was not on the disk when it had to be.
extension RunPicture {
  mutating func addPersistenceNotes(truncations: Set<Int>) {
    var leaders = Set(nodesAtStart.filter { $0.status["role"] == "leader" }.map(\.node))
    let continuations = Dictionary(grouping: events.filter { $0.continues != nil }, by: \.continues)
    // What is not on the disk matters only if the node restarts without it.
    let lossyRestarts = events.filter { event in
      event.boot ?? 1 > 1
        && (event.changes.contains { Self.loss($0) != nil } || truncations.contains(event.id))
    }
    for event in events {
      if let role = event.change(of: "role") {
        if role.after == "leader" { leaders.insert(event.node) } else { leaders.remove(event.node) }
      }
      if event.kind == .start {
        if event.boot != 1 { events[event.id].notes += event.changes.compactMap(Self.loss) }
      } else if lossyRestarts.contains(where: { $0.node == event.node && $0.id > event.id }) {
        noteUnsavedChanges(
          in: [event] + continuations[event.id, default: []], isLeader: leaders.contains(event.node))
      }
    }
    for restart in lossyRestarts where restart.id == violation.failingEvent {
      markFirstUnsavedChange(before: restart)
    }
  }

  /// Marks the first change that neither its own handler nor a later one has persisted before a restart.
  private mutating func markFirstUnsavedChange(before restart: Event) {
    var first: Int?
    for event in events[..<restart.id].reversed() where event.node == restart.node && event.runsHandler {
      let effects = effects(ofHandler: event)
      if effects.contains(where: { $0.note != nil }) { first = event.id }
      if event.kind == .start || effects.contains(where: { $0.kind == .persist }) { break }
    }
    if let first { events[first].meaning?.isWrong = true }
  }

  private static func loss(_ change: Change) -> Text? {
    let values = [change.before, change.after].map { $0 == "none" ? "none" : Text(verbatim: $0) }
    let names: [String: Text] = ["last": "the last index", "term": "the term", "vote": "the vote"]
    return names[change.field].map { "Before the crash, \($0) was \(values[0]); now it is \(values[1])." }
  }

  /// `parts` are one handler and its continuations.
  private mutating func noteUnsavedChanges(in parts: [Event], isLeader: Bool) {
    let handler = parts[0]
    var unsaved: [Text] = []
    if handler.change(of: "term") != nil { unsaved.append("term") }
    if handler.change(of: "vote") != nil { unsaved.append("vote") }
    // A leader may send its new entries before it has persisted them.
    if handler.logEdit != nil, !isLeader { unsaved.append("log") }
    for part in parts {
      for (position, effect) in part.effects.enumerated() {
        if effect.kind == .persist { return }
        guard !unsaved.isEmpty else { continue }
        events[part.id].effects[position].note =
          switch effect.kind {
          case .send: "nothing persisted before this send, though \(list(unsaved)) changed"
          case .reply: "nothing persisted before this reply, though \(list(unsaved)) changed"
          case .output: "nothing persisted before this output, though \(list(unsaved)) changed"
          case .persist, .setTimer, .cancelTimer: nil
          }
      }
    }
    if isLeader, handler.logEdit != nil, handler.isInterrupted != true, handler.id < events.count - 1 {
      events[handler.id].notes.append("The log changed, and the handler persisted nothing.")
    }
  }
}
