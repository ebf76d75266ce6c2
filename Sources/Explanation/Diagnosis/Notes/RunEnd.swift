import Checkers
import LabKit

/// A run up to its violation, with the state that the student's nodes have reached.
package struct RunEnd {
  /// A shorter silence is normal between two messages.
  static let minSilenceMicroseconds: Int = 400_000

  /// The run.
  package let picture: RunPicture
  /// The student's handlers, each with the effects of its continuations.
  package let handlers: [RunPicture.Event]
  package let microseconds: Int
  /// The student's nodes that have run.
  let nodes: [Int]
  /// Those that the checker names, the wrong or stuck one first; all if it names none of them.
  package let suspects: [Int]
  package let fields: [Int: InspectedValue]
  let states: NodeStates
  /// Whether the checker waited for something that did not come.
  let isStuck: Bool

  package init(_ picture: RunPicture) {
    self.picture = picture
    let last = picture.lastRelevantEvent
    var events = Array(picture.events[...last])
    for event in events { if let start = event.continues { events[start].effects += event.effects } }
    handlers = events.filter { $0.runsHandler && picture.isHandledByStudent($0) }
    microseconds =
      picture.violation.failingEvent.map { events[$0].timeMicroseconds } ?? picture.endMicroseconds
    nodes = Set(handlers.map(\.node)).sorted()
    let named = ((picture.facts.blamedNodes ?? []) + picture.facts.concernedNodes).filter(nodes.contains)
    suspects = named.isEmpty ? nodes : named.grouped(by: \.self).map { $0[0] }
    fields = Dictionary(
      uniqueKeysWithValues: nodes.map { ($0, picture.contents(of: $0, after: last).fields) })
    states = NodeStates(picture, after: last + 1)
    let lastWrite = handlers.last { $0.disk != nil || !$0.changes.isEmpty }?.timeMicroseconds ?? 0
    isStuck =
      picture.facts.kind == .progress || picture.facts.earlyStop != nil || picture.facts.hasWaited
      || microseconds - lastWrite >= 2 * Self.minSilenceMicroseconds
  }

  /// Whether an event happened so long before the end that something should have followed it.
  func isLongAgo(_ event: RunPicture.Event) -> Bool {
    microseconds - event.timeMicroseconds >= Self.minSilenceMicroseconds
      || event.timeMicroseconds <= picture.facts.earlyStop?.settledMicroseconds ?? -1
  }

  /// When the last fault ended. An experiment that starts then leaves the way into the failure as it is.
  var calmMicroseconds: Int {
    let ends = picture.faults.filter { $0.isProbe != true }.compactMap(\.endMicroseconds)
    let latest = picture.facts.earlyStop?.settledMicroseconds ?? microseconds - Self.minSilenceMicroseconds
    return ends.filter { $0 <= latest }.max() ?? 0
  }

  /// The handler that last changed one of a node's fields.
  func lastWrite(of parts: [ValueChange], on node: Int) -> RunPicture.Event? {
    func isAffected(by change: ValueChange) -> Bool {
      parts.contains { zip($0.path.keys, change.path.keys).allSatisfy(==) }
    }
    return handlers.last { $0.node == node && ($0.allFieldChanges ?? []).contains(where: isAffected) }
  }

  func names(_ nodes: [Int]) -> String { nodes.sorted().map { "n\($0)" }.joined(separator: ", ") }
}

extension RunPicture.Event {
  package var milliseconds: Int { timeMicroseconds / 1_000 }
  package var sends: [RunPicture.Effect] { effects.filter { $0.kind == .send } }
}
