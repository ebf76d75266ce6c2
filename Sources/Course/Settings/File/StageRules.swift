import Foundation
import SharedRecords

/// What an instructor changes about one stage. Nil leaves it as the suite or the week has it.
public struct StageRules: Sendable, Equatable {
  /// What the stage is worth. 0 drops it.
  public var points: Int?
  /// The last moment that is not late.
  public var due: Date?
  /// False makes the stage a bonus.
  public var isRequired: Bool?
}

extension WeekRules {
  /// What a stage is worth in this course.
  public func worth(of stage: StageOutline) -> StageWorth {
    let rules = stages[stage.id]
    return StageWorth(
      points: rules?.points ?? stage.publicPoints ?? stage.maxPoints,
      isBonus: rules?.isRequired.map { !$0 } ?? stage.isBonus)
  }

  /// When a stage is due for the class; nil if it is never late.
  public func due(ofStage id: String) -> Date? { stages[id]?.due ?? due }

  /// Whether any stage has a due date of its own.
  package var hasStageDueDates: Bool { stages.values.contains { $0.due != nil } }
}
