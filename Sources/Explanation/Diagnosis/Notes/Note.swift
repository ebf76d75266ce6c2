import Checkers
import LabKit

/// An observation about a failing run that no single event shows, mostly something that did not happen.
package struct Note: Sendable {
  /// What found it.
  package let clue: Clue
  let text: Text
  /// The events that it points at.
  package let events: [Int]
  /// The step that is wrong if the note is right.
  var wrongStep: Int?
  /// Whether an experiment has shown that the failure depends on it.
  var isTested: Bool = false

  private static let maxCount: Int = 3

  /// Creates a note that needs no experiment.
  package init(_ clue: Clue, _ text: Text, events: [Int] = [], wrongStep: Int? = nil) {
    self.clue = clue
    self.text = text
    self.events = events
    self.wrongStep = wrongStep
  }

  /// This note, after it has passed its experiment.
  var tested: Note {
    var note = self
    note.isTested = true
    return note
  }

  /// The notes that a screen shows, the most telling first.
  static func best(of end: RunEnd, testingWith experiments: Experiments, without ignored: Set<Clue>) -> [Note]
  {
    let facts = end.picture.facts
    guard facts.kind == .safety || facts.kind == .progress else { return [] }
    let detectors: [(Clue, () -> Note?)] = [
      (.stoppedTimer, { end.stoppedTimer(testingWith: experiments) }),
      (.restartLoss, { end.restartLoss(testingWith: experiments) }),
      (.lostMessage, { end.lostMessage(testingWith: experiments) }),
      (.discardedMessage, { end.discardedMessage }), (.unansweredRequest, { end.unansweredRequest }),
      (.postponedTimer, { end.postponedTimer }),
    ]
    let skipped = ignored.union(facts.explainer.inapplicableClues)
    let all =
      detectors.filter { !skipped.contains($0.0) }.compactMap { $0.1() }
      + facts.explainer.notes(at: end).filter { !skipped.contains($0.clue) }
    let sorted = all.sorted { $0.clue.weight > $1.clue.weight }
    // Once the wrong step is known, other notes could only be about its consequences.
    if let proven = sorted.first(where: { $0.isTested && $0.wrongStep != nil }) { return [proven] }
    return Array(sorted.prefix(maxCount))
  }
}
