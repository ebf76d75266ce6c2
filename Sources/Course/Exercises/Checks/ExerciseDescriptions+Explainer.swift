import Checkers
import Diagnosis
import LabKit
import TerminalOutput

/// Nothing is known about an exercise's protocol, so its screens follow the data that a violation is about.
extension ExerciseDescriptions: WeekExplainer {
  var followedSubjects: Set<Subject.Kind> { [] }
  var needsTimer: Bool { false }

  var rebuildsStateFromPeers: Bool { false }

  var showsStatuses: Bool { false }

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
    for event in [loss, move].compactMap(\.?.event) {
      var meaning = EventMeaning()
      meaning.clues = [.subjectDecision, .annotation]
      run.events[event].meaning = meaning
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
