import Foundation
import Localization
import SharedRecords

/// A week or an assignment: what a student has a grade in, and an export has a column for.
public struct GradeItem: Sendable, Equatable {
  /// What an item is.
  public enum Kind: Sendable {
    case week, assignment
    /// An assignment that a person marks, such as a report.
    case marked
  }

  /// The stages of one week that are due together.
  public struct Part: Sendable, Equatable {
    /// The week, with the ids of the stages unless they are all of it.
    public let scope: Scope
    /// The stages that give points.
    public let stages: [String]
    /// The points without a bonus.
    public let maxPoints: Int
    /// The bonus points that can be added to them.
    public let maxBonusPoints: Int

    /// The week's name.
    public var week: String { scope.week }

    /// Whether a stage of the week is in this part.
    public func has(stage id: String) -> Bool { scope.stages?.contains(id) ?? true }
  }

  /// What it is.
  public let kind: Kind
  /// What commands call it: "week1", "week1-1A", "hw3".
  public let name: String
  /// What follows the name on screens and pages; may be empty.
  public let title: Text
  /// What other systems call it.
  public let exportTitle: String
  /// What a record about it applies to.
  public let scope: Scope
  /// A week has a part per deadline, and an assignment one per week.
  public let parts: [Part]
  /// An assignment's due date and late policy, or a week's own settings.
  public internal(set) var rules: WeekRules

  /// The points without a bonus.
  public var maxPoints: Int { parts.reduce(0) { $0 + $1.maxPoints } }
  /// The bonus points that can be added to them.
  public var maxBonusPoints: Int { parts.reduce(0) { $0 + $1.maxBonusPoints } }
  /// The ids of the stages that give points.
  public var stages: [String] { parts.flatMap(\.stages) }
  /// The name with the title.
  public var label: String { title.isEmpty ? name : "\(name) \(title.english)" }
  /// The weeks that its stages are from.
  public var weeks: [String] { kind == .week ? [name] : parts.map(\.week) }
  /// What a submission is recorded for, in each of its weeks.
  public var submissionScopes: [Scope] { kind == .week ? [scope] : parts.map(\.scope) }

  /// Whether a record applies to any part of it.
  public func overlaps(_ other: Scope) -> Bool { parts.contains(where: other.applies) }
}

extension Scope {
  /// Whether a record with this scope is about any stage of a part.
  public func applies(to part: GradeItem.Part) -> Bool {
    stages?.contains(where: part.stages.contains) ?? (week.isEmpty || week == part.week)
  }
}
