import Foundation
import GradebookDatabase
import Settings
import SharedRecords

/// What an instructor's decision means for one part of an assignment under today's settings.
package enum DecisionMeaning: Sendable, Equatable {
  case applies
  case unrelated
  /// The settings have changed so that it may or may not apply, or may mean another amount. The grade is held.
  case unclear
}

/// What a decision depends on, which decides the changes that it can follow.
package enum DecisionKind: Sendable {
  /// More time by a duration. It follows its assignment, and the stages of its week.
  case duration
  /// A new due date. It follows its assignment, but not into several deadlines.
  case date
  /// An excuse, or the end of one or of a set grade. It follows its stages.
  case excuse
  /// A set grade. It follows its stages while they are all there, and worth the same.
  case grade
  /// It follows its assignment or week while that is worth the same.
  case adjustment
}

/// The work that a decision was about.
package struct DecidedWork: Sendable, Hashable {
  /// What its command named.
  package let scope: Scope
  /// What that was at the time.
  package let basis: DecisionBasis

  /// The ids of its stages. Work without stages goes by its name.
  var ids: [String] { basis.stages.isEmpty ? [scope.week] : basis.stages }

  /// The names of its assignments.
  var names: [String] { basis.stages.isEmpty ? [scope.name] : basis.assignments }

  /// Whether a decision about this work takes the place of an earlier one about other work, whatever the settings are.
  func includes(_ other: DecidedWork) -> Bool {
    other.ids.allSatisfy(ids.contains) && other.names.allSatisfy(names.contains)
  }

  fileprivate var isWeek: Bool { scope.assignment == nil }

  fileprivate func sharesStage(with part: GradeItem.Part) -> Bool { part.ids.contains(where: ids.contains) }
  fileprivate func sharesStage(with item: GradeItem) -> Bool { item.parts.contains(where: sharesStage) }
  fileprivate func covers(_ part: GradeItem.Part) -> Bool { part.ids.allSatisfy(ids.contains) }
  fileprivate func canReach(_ part: GradeItem.Part) -> Bool { !isWeek || part.week == scope.week }
}

extension GradeItem.Part {
  /// The ids of its stages. Work without stages goes by its name.
  var ids: [String] { stages.isEmpty ? [week] : stages }
}

extension Schedule {
  /// What a decision about a week or an assignment is about, if it is made at a time under these settings.
  package func basis(of scope: Scope, at time: Date) -> DecisionBasis {
    let items = assignments.filter { $0.overlaps(scope) }
    func parts(of items: [GradeItem]) -> [GradeItem.Part] { items.flatMap(\.parts).filter(scope.applies) }
    let due = items.filter { $0.rules.due ?? .distantFuture <= time }
    return DecisionBasis(
      assignments: scope.assignment.map { [$0] } ?? items.map(\.name),
      stages: scope.stages ?? parts(of: items).flatMap(\.stages), dueStages: parts(of: due).flatMap(\.stages),
      maxPoints: parts(of: items).reduce(0) { $0 + $1.maxPoints }, timeZone: settings.timeZone)
  }

  /// The work of a decision. One that is not recorded yet is about the work as it is today.
  func work(_ scope: Scope, _ basis: DecisionBasis?, at time: Date = .distantPast) -> DecidedWork {
    DecidedWork(scope: scope, basis: basis ?? self.basis(of: scope, at: time))
  }

  /// Decides what a decision means today. Every extension, excuse, set grade and adjustment goes through this function.
  func meaning(of kind: DecisionKind, about work: DecidedWork, for part: GradeItem.Part, of item: GradeItem)
    -> DecisionMeaning
  {
    let hasName = work.names.contains(item.name)
    guard work.canReach(part), hasName || work.sharesStage(with: part) else { return .unrelated }
    guard !namesAndStagesDisagree(about: work) else { return .unclear }

    let isRenamed = item.parts.filter(work.canReach).flatMap(\.ids).sorted() == work.ids.sorted()
    let isInWeek = work.isWeek && work.covers(part)
    let isClear =
      switch kind {
      case .duration: hasName || isRenamed || isInWeek
      case .date: hasName || isRenamed || (isInWeek && work.names.count > 1)
      case .excuse: work.covers(part)
      case .grade: work.covers(part) && hasSameStagesAndMaximum(work)
      case .adjustment:
        maxPoints(ofDeadlinesOf: work) == work.basis.maxPoints && (hasName || isRenamed || isInWeek)
      }
    return isClear ? .applies : .unclear
  }

  /// Whether a name now stands for other stages, while the decision's stages are in another assignment.
  private func namesAndStagesDisagree(about work: DecidedWork) -> Bool {
    let isNameReused = assignments.contains { work.names.contains($0.name) && !work.sharesStage(with: $0) }
    return isNameReused
      && assignments.contains { !work.names.contains($0.name) && work.sharesStage(with: $0) }
  }

  private func hasSameStagesAndMaximum(_ work: DecidedWork) -> Bool {
    // A grade for marked work keeps its proportion, as a mark does.
    guard !work.basis.stages.isEmpty else { return true }
    let parts = assignments.flatMap(\.parts).filter(work.sharesStage)
    return parts.flatMap(\.ids).sorted() == work.ids.sorted()
      && parts.reduce(0) { $0 + $1.maxPoints } == work.basis.maxPoints
  }

  /// Today's points of the assignments that have its names or, in a week or after a renaming, its stages.
  private func maxPoints(ofDeadlinesOf work: DecidedWork) -> Int {
    let named = assignments.filter { work.names.contains($0.name) }
    let others = assignments.filter { !work.names.contains($0.name) && work.sharesStage(with: $0) }
    let items = work.isWeek || named.isEmpty ? named + others : named
    return items.flatMap(\.parts).filter(work.canReach).reduce(0) { $0 + $1.maxPoints }
  }
}
