import Checkers
import Diagnosis

/// Notes where the term, the vote or the log was not on the disk when it had to be.
extension RunPicture {
  mutating func addPersistenceNotes() {
    var leaders = Set(nodesAtStart.filter { $0.status["role"] == "leader" }.map(\.node))
    let continuations = Dictionary(grouping: events.filter { $0.continues != nil }, by: \.continues)
    for event in events {
      if let role = event.change(of: "role") {
        if role.after == "leader" { leaders.insert(event.node) } else { leaders.remove(event.node) }
      }
      if event.kind == .start {
        if event.boot != 1 { events[event.id].notes += event.changes.compactMap(Self.loss) }
      } else {
        noteUnsavedChanges(
          in: [event] + continuations[event.id, default: []], isLeader: leaders.contains(event.node))
      }
    }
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
