import Checkers
import Curriculum
import Languages
import Runner
import SharedRecords

/// A week of the course as grades see it.
public struct CourseWeek: Sendable, Equatable {
  /// "week1"
  public var week: String
  public var title: Text
  public var maxPoints: Int
  /// What the scenarios check.
  public var requirements: [Requirement]
  /// The stages as the suite has them.
  public var stages: [StageOutline] = []
  /// Whether it is part of a course only if the settings list it.
  public var isOptional = false
  /// Whether it is loaded from a folder.
  package private(set) var isExercise: Bool = false
  /// Whether it stands for an assignment that a person marks. That has a place in the total as a week has.
  public var isMarked: Bool = false
  /// The ids of the programming languages that it has a starter for.
  private(set) var programmingLanguages: [String] = [ProgrammingLanguages.standard.id]
  /// The titles of the suite's stages and scenarios, by their ids.
  private var titles: [String: Text] = [:]

  public init(week: String, title: Text, maxPoints: Int, requirements: [Requirement] = []) {
    self.week = week
    self.title = title
    self.maxPoints = maxPoints
    self.requirements = requirements
  }

  public init(_ suite: Suite) {
    self.init(
      week: suite.week, title: suite.title, maxPoints: suite.maxPoints, requirements: suite.requirements)
    stages = suite.stages.map(StageOutline.init)
    isOptional = suite.kind != .core
    isExercise = suite.exercise != nil
    programmingLanguages = suite.languages.map(\.id)
    for stage in suite.stages {
      titles[stage.id] = stage.title
      for scenario in stage.scenarios { titles[scenario.id] = scenario.title }
    }
  }

  init?(marked assignment: AssignmentRules) {
    guard let points = assignment.points else { return nil }
    self.init(week: assignment.name, title: Text(verbatim: assignment.rules.title ?? ""), maxPoints: points)
    isMarked = true
  }

  /// The recorded title of a stage or scenario, which can be translated if the suite still has it.
  package func title(of id: String, recorded: String) -> Text {
    titles[id].flatMap { $0.english == recorded ? $0 : nil } ?? Text(verbatim: recorded)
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
    self.init(id: stage.id, title: stage.title.english, maxPoints: stage.maxPoints, isBonus: stage.isBonus)
    if stage.scenarios.contains(where: \.isPrivate) {
      publicPoints = stage.scenarios.filter { !$0.isPrivate }.reduce(0) { $0 + $1.points }
    }
  }
}
