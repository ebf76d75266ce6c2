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

  init(from former: ClassGrades?, to current: ClassGrades) {
    self.former = former
    self.current = current
  }

  /// The new name of each assignment that has only changed its name. Decisions follow it when its stages change later.
  var renamedAssignments: [String: String] {
    let before = former?.schedule.assignments ?? []
    let after = current.schedule.assignments
    let added = after.filter { item in !before.contains { $0.name == item.name } }
    return before.filter { item in !item.stages.isEmpty && !after.contains { $0.name == item.name } }
      .reduce(into: [:]) { names, item in names[item.name] = added.first { $0.stages == item.stages }?.name }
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

}
