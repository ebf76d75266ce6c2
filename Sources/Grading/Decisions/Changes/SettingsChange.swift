import GradePolicy
import GradebookDatabase
import Intake
import Platform
import Settings
import SharedRecords

/// What an edit of the settings means for the records that were made before it.
struct SettingsChange {
  private let former: ClassGrades?
  private let current: ClassGrades
  private let decisions: [String: [Override]]

  init(from former: ClassGrades?, to current: ClassGrades, overrides: [Override]) {
    self.former = former
    self.current = current
    decisions = Dictionary(grouping: overrides.filter(\.kind.decidesGrade), by: \.student)
  }

  /// The maximums that changed.
  var lines: [String] {
    // The earlier settings cannot be read if they name a stage that is gone.
    guard let former else { return [] }
    let earlier = former.schedule.weeks + former.schedule.assignments
    return current.columns.compactMap { item in
      let before = earlier.first { $0.name == item.name }?.maxPoints ?? 0
      guard before != item.maxPoints else { return nil }
      let hasMarks = item.kind == .marked && current.rows.contains { $0.grade(in: item).state == .graded }
      return "  \(item.name) has \(item.maxPoints.counted("point")); before: \(before)"
        + (hasMarks
          ? ". Its marks are scaled. If they were out of \(item.maxPoints) all along, import them again" : "")
    }
  }

  /// Names the decisions that reach further than they did, because their stages are due with others now.
  func cause(for student: String, _ entries: [GradeChanges.Entry]) -> String {
    let parts = Set(entries.flatMap { $0.item?.parts.map(\.scope) ?? [] })
    let widened = current.schedule.assignments.flatMap { item in
      item.parts.filter { parts.contains($0.scope) }.compactMap { part -> String? in
        guard let decision = decisions[student]?.last(where: { $0.scope.applies(to: part) }),
          decision.kind != .cleared,
          let stages = decision.scope.stages, !part.stages.allSatisfy(stages.contains)
        else { return nil }
        let (name, command) = decision.kind == .excused ? ("excuse", "excuse") : ("grade that was set", "set")
        return
          "the \(name) for \(decision.scope.name) now covers more stages of \(item.name) (lab gradebook \(command) --undo ends it)"
      }
    }
    return (["\(SettingsFile.name) changed"] + widened).joined(separator: "; ")
  }
}
