import Checkers
import Diagnosis
import LabKit
import TerminalOutput

/// Nothing is known about an exercise's protocol, so its screens follow the data that a violation is about.
extension ExerciseDescriptions: WeekExplainer {
  var followedSubjects: Set<Subject.Kind> { [] }
  var needsTimer: Bool { false }

  func leader(in states: NodeStates) -> Int? { nil }

  func summary(of node: Int, in states: NodeStates) -> [Text] { [] }

  func table(of run: RunPicture, after event: Int, columns: Int) -> [StoryLine] { [] }

  func annotate(_ run: inout RunPicture, logs: [LogReport]) {
    let provided = run.violation.lastEvents.filter { run.facts.isGiven(run.events[$0].node) }
    run.violation.cited = (run.violation.cited ?? []) + provided
    guard !run.events.isEmpty, let key = run.facts.subjects?.first?.name else { return }
    let end = RunEnd(run)
    let writes = end.handlers.map { KeyWrite(of: key, in: $0.id, changes: run.subjectChanges(of: $0)) }
    // The last copy may have been deleted anywhere, but a wrong value comes from the node's own state.
    let own = writes.filter { run.events[$0.event].node == end.suspects.first }
    let loss = own.last(where: \.discardsValue) ?? writes.last(where: \.discardsValue)
    let move = own.last(where: \.movesValue) ?? writes.last(where: \.movesValue)
    for write in [loss, move].compactMap(\.self) {
      var meaning = EventMeaning()
      meaning.clues = [.subjectDecision, .annotation]
      run.events[write.event].meaning = meaning
    }

    // The screen lists the nodes that hold the key, and a stuck node may be waiting for it.
    let holders = end.fields.filter { !KeyWrite.values(of: key, in: $0.value, at: []).isEmpty }.keys
    guard run.facts.kind == .progress, let stuck = end.suspects.first, !holders.isEmpty,
      !holders.contains(stuck),
      let fields = run.fieldsText(of: stuck, after: run.lastRelevantEvent, columns: 170)
    else { return }
    run.violation.findings = ["At the end, " + "n\(stuck): \(fields)"]
  }
}

/// What one handler did to the values that a node stores under a key.
private struct KeyWrite {
  let event: Int
  /// Whether a value is gone afterwards, and is not part of a longer one either.
  let discardsValue: Bool
  /// Whether a value came as part of a larger one, such as a snapshot.
  let movesValue: Bool

  init(of key: String, in event: Int, changes: [ValueChange]) {
    let before = changes.flatMap { Self.values(of: key, in: $0.before, at: $0.path.keys) }
    let after = changes.flatMap { Self.values(of: key, in: $0.after, at: $0.path.keys) }
    self.event = event
    discardsValue = before.contains { old in !old.isEmpty && !after.contains { $0.contains(old) } }
    movesValue = changes.contains { !Self.values(of: key, in: $0.after, at: []).isEmpty }
  }

  /// The innermost texts below the key, without their quotes.
  static func values(of key: String, in value: InspectedValue?, at path: [String]) -> [String] {
    func unquoted(_ text: String) -> String { text.filter { $0 != "'" && $0 != "\"" } }
    guard let value else { return [] }
    guard value.children.isEmpty else {
      return value.children.flatMap { values(of: key, in: $0.value, at: path + [$0.key]) }
    }
    return path.contains { unquoted($0) == key } ? [unquoted(value.text)] : []
  }
}
