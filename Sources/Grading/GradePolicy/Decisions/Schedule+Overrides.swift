import GradebookDatabase
import Settings

extension Schedule {
  /// The set grade or excuse that is in force in a part, or may be; nil if there is none.
  ///
  /// - Parameter overrides: One student's, the oldest first.
  package func gradeDecision(in part: GradeItem.Part, of item: GradeItem, among overrides: [Override])
    -> (override: Override, isClear: Bool)?
  {
    var decidedLater: [DecidedWork] = []
    var isPartlyUndone = false
    for override in overrides.reversed() where override.kind.decidesGrade {
      let work = work(override.scope, override.basis)
      let isReplaced = decidedLater.contains { $0.includes(work) }
      decidedLater.append(work)
      guard !isReplaced else { continue }
      let kind: DecisionKind = if case .set = override.kind { .grade } else { .excuse }
      switch (meaning(of: kind, about: work, for: part, of: item), override.kind) {
      case (.unrelated, _): continue
      case (.applies, .cleared): return nil
      case (.unclear, .cleared): isPartlyUndone = true
      case (let meaning, _): return (override, meaning == .applies && !isPartlyUndone)
      }
    }
    return nil
  }
}
