import SharedRecords

/// An exercise, a stage or a scenario got another name, or was removed from the course.
package struct Renaming: Sendable, Equatable {
  /// What has the name.
  package enum Kind: String, Sendable, CaseIterable {
    case exercise, stage, scenario
  }

  /// What was renamed.
  package let kind: Kind
  /// The name before.
  package let old: String
  /// The name afterwards; nil if it was removed.
  package let new: String?

  /// Creates a renaming that is not recorded yet.
  package init(_ kind: Kind, from old: String, to new: String?) {
    self.kind = kind
    self.old = old
    self.new = new
  }

  /// Follows it in the name of an exercise or a stage, or in a scenario's id.
  func applied(to name: String) -> String {
    guard let new else { return name }
    if name == old { return new }
    let isScenarioOfStage = kind == .stage && name.hasPrefix(old + ".")
    return isScenarioOfStage ? new + name.dropFirst(old.count) : name
  }

  /// Follows it in what a record applies to. Of the assignments' names, only a generated one such as `locks-LA` changes.
  func applied(to scope: Scope) -> Scope {
    let isMarked = scope.assignment == scope.week
    guard !isMarked else { return scope }
    let week = kind == .exercise ? applied(to: scope.week) : scope.week
    let stages = kind == .stage ? scope.stages?.map(applied(to:)) : scope.stages
    guard let before = scope.stages?.first, let after = stages?.first,
      scope.assignment == "\(scope.week)-\(before)"
    else {
      return Scope(week: week, assignment: scope.assignment, stages: stages)
    }
    return Scope(week: week, assignment: "\(week)-\(after)", stages: stages)
  }
}

extension [Renaming] {
  /// Today's name for one that a student's file or a receipt has, given the renamings in order.
  package func currentName(of name: String) -> String { reduce(name) { $1.applied(to: $0) } }
}
