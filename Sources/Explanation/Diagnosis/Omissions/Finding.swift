import Checkers

/// An observation about a failing run that no single event shows, mostly something that did not happen.
struct Finding: Sendable {
  let text: Text
  /// How likely it is to be near the cause, from 0 to 100.
  let weight: Int
  /// The events that it points at.
  var events: [Int] = []

  /// Lighter findings are not shown.
  static let minWeight: Int = 45

  /// The findings of a run, the most telling first.
  static func all(in picture: RunPicture) -> [Finding] {
    guard picture.facts.kind != .budget, picture.facts.kind != .endless, !picture.events.isEmpty else {
      return []
    }
    let end = RunEnd(picture)
    let ofState = end.subjectStates + end.stuckFields + end.peerFields + end.restartLosses + end.replacements
    let ofMessages = end.unusualHandlers + end.discardedMessages + end.stoppedMessages + end.missingTransfers
    let all = (ofState + end.stoppedTimers + ofMessages + end.unansweredRequests + end.passiveHandlers).filter
    { $0.weight >= minWeight }
    return all.isEmpty ? end.fieldHistories : all.sorted { $0.weight > $1.weight }
  }
}

/// A run up to its violation, with the state that the student's nodes have reached.
package struct RunEnd {
  /// The room for fields in a finding, which then fits two lines.
  static let fieldColumns: Int = 140
  /// A shorter silence is normal between two messages.
  static let minSilenceMicroseconds: Int = 400_000

  let picture: RunPicture
  /// The student's handlers, each with the effects of its continuations.
  let handlers: [RunPicture.Event]
  package let microseconds: Int
  /// The student's nodes that have run.
  let nodes: [Int]
  /// Those that the checker names, the wrong or stuck one first; all if it names none of them.
  package let suspects: [Int]
  package let fields: [Int: [String: String]]
  let states: NodeStates
  /// Whether the checker waited for something that did not come.
  let isStuck: Bool

  package init(_ picture: RunPicture) {
    self.picture = picture
    let last = picture.lastRelevantEvent
    var events = Array(picture.events[...last])
    for event in events { if let start = event.continues { events[start].effects += event.effects } }
    handlers = events.filter { $0.runsHandler && picture.isHandledByStudent($0) }
    microseconds = picture.facts.kind == .safety ? events[last].timeMicroseconds : picture.endMicroseconds
    nodes = Set(handlers.map(\.node)).sorted()
    let named = ((picture.facts.blamedNodes ?? []) + picture.facts.concernedNodes).filter(nodes.contains)
    suspects = named.isEmpty ? nodes : named.grouped(by: \.self).map { $0[0] }
    fields = Dictionary(
      uniqueKeysWithValues: nodes.map { ($0, picture.contents(of: $0, after: last).fields) })
    states = NodeStates(picture, after: last + 1)
    let lastWrite = handlers.last { $0.disk != nil || !$0.changes.isEmpty }?.timeMicroseconds ?? 0
    isStuck = picture.facts.kind == .progress || microseconds - lastWrite >= 2 * Self.minSilenceMicroseconds
  }

  /// Whether an event happened so long before the end that something should have followed it.
  func isLongAgo(_ event: RunPicture.Event) -> Bool {
    microseconds - event.timeMicroseconds >= Self.minSilenceMicroseconds
  }

  /// The handler that last changed one of a node's fields.
  func lastWrite(of paths: [String], on node: Int) -> RunPicture.Event? {
    let paths = Set(paths)
    return handlers.last { $0.node == node && ($0.fields ?? []).contains { paths.contains($0.path) } }
  }

  func summary(of paths: [String], on node: Int, columns: Int = fieldColumns) -> String {
    FieldSummary.text(of: paths, in: fields[node] ?? [:], columns: columns)
  }

  func names(_ nodes: [Int]) -> String { nodes.sorted().map { "n\($0)" }.joined(separator: ", ") }
}

extension RunPicture.Event {
  package var milliseconds: Int { timeMicroseconds / 1_000 }
}
