import Diagnosis
import TerminalOutput

/// The commands that show more of a recorded failure.
package struct ReplayCommands: Sendable {
  /// An older change of status is not what a stuck node did last.
  private static let recentMicroseconds: Int = 1_000_000

  /// The command without a view: "lab replay 3".
  let start: String

  /// - Parameter isWhole: Whether the run is the original one, whose events have other numbers than the shrunk one's.
  package init(failure: Int64, isWhole: Bool) {
    start = "lab replay \(failure)" + (isWhole ? " --whole" : "")
  }

  func at(_ event: Int) -> String { "\(start) --at \(event)" }

  func field(_ query: FieldQuery) -> String { "\(start) --field \(query.text)" }

  /// A footer's row: the history of the data that the failure is about, or else the handler that the screen points at.
  func firstQuestion(about picture: RunPicture, preferring shown: Set<Int>) -> Text? {
    let isMarked = picture.violation.wrongStep != nil || picture.violation.timerStop != nil
    if !isMarked, let query = picture.facts.blamedNodes?.first.flatMap(picture.subjectField) {
      return "field:  \(field(query))"
    }
    // Nothing happens when a deadline passes, so the question is what the stuck nodes did last.
    let citesNothing = picture.violation.failingEvent == nil && picture.facts.witnesses.isEmpty
    let isStuck = picture.facts.kind == .progress || picture.facts.kind == .safety && citesNothing
    let lastAction = isStuck ? Self.lastAction(in: picture) : nil
    let suspect = isMarked ? nil : picture.violation.removal ?? lastAction
    let handlers = ([suspect].compactMap(\.self) + picture.requiredEvents + (picture.ranking ?? []))
      .map { picture.events[$0] }.filter { $0.runsHandler && picture.isHandledByStudent($0) }
    let event = handlers.first { $0.id == suspect || shown.contains($0.id) } ?? handlers.first
    return event.map { "look:   \(at($0.number))" }
  }

  private static func lastAction(in picture: RunPicture) -> Int? {
    let blamed = picture.facts.blamedNodes?.first
    let events = picture.events.filter { picture.isHandledByStudent($0) && blamed ?? $0.node == $0.node }
    let change = events.last {
      !$0.changes.isEmpty && picture.endMicroseconds - $0.timeMicroseconds < recentMicroseconds
    }
    return change?.id ?? picture.violation.ignored ?? events.last { !$0.sends.isEmpty }?.id
  }
}
