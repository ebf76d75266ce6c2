import Records
import Runner

/// A week of the course as grades see it.
public struct CourseWeek: Sendable, Equatable {
  /// "week1"
  public var week: String
  public var title: String
  public var maxPoints: Int
  /// The properties that scenarios check, each as a rule in a sentence, by their names.
  public var rules: [String: String]
  /// The stages as the suite has them.
  public var stages: [StageOutline] = []
  /// Whether it is part of a course only if the settings list it.
  public var isOptional = false
  /// Whether it stands for an assignment that a person marks. That has a place in the total as a week has.
  public var isMarked: Bool = false

  public init(week: String, title: String, maxPoints: Int, rules: [String: String] = [:]) {
    self.week = week
    self.title = title
    self.maxPoints = maxPoints
    self.rules = rules
  }

  public init(_ suite: Suite) {
    self.init(week: suite.week, title: suite.title, maxPoints: suite.maxPoints, rules: suite.rules)
    stages = suite.stages.map(StageOutline.init)
    isOptional = suite.kind != .core
  }

  init?(marked assignment: AssignmentRules) {
    guard let points = assignment.points else { return nil }
    self.init(week: assignment.name, title: assignment.rules.title ?? "", maxPoints: points)
    isMarked = true
  }

  /// This week with the maximum that the settings give it.
  public func following(_ settings: CourseSettings) -> CourseWeek {
    guard !stages.isEmpty else { return self }
    var week = self
    week.maxPoints = stages.map(settings.rules(of: self.week).worth).filter { !$0.isBonus }.reduce(0) {
      $0 + $1.points
    }
    return week
  }
}

extension StageOutline {
  package init(_ stage: Stage) {
    self.init(id: stage.id, title: stage.title, maxPoints: stage.maxPoints, isBonus: stage.isBonus)
    if stage.scenarios.contains(where: \.isPrivate) {
      publicPoints = stage.scenarios.filter { !$0.isPrivate }.reduce(0) { $0 + $1.points }
    }
  }
}
