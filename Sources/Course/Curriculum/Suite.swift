import Charts
import Checkers
import Languages
import Runner

/// A few scenarios on one idea.
public struct Stage: Sendable {
  public let id: String
  public let title: Text
  /// The stages that this one builds on.
  public let needs: [String]
  /// Reckoned working time.
  public var hours: Int { minutes / 60 }
  /// The same in minutes.
  public let minutes: Int
  /// Whether its points count apart, on top of the week's own.
  public let isBonus: Bool
  public internal(set) var scenarios: [Scenario]
  /// What `lab chart` draws of the student's code in this stage, if it draws anything.
  public let chart: ChartPlan?
  /// What `lab explore` searches in this stage, if anything.
  public let exploration: Exploration?
  /// In an exercise: the Markdown that lists its scenarios and requirements.
  package var reference: Text?

  public var maxPoints: Int { scenarios.reduce(0) { $0 + $1.points } }

  public init(
    _ id: String, _ title: Text, needs: [String], hours: Int, minutes: Int = 0, isBonus: Bool = false,
    scenarios: [Scenario],
    chart: ChartPlan? = nil, exploration: Exploration? = nil
  ) {
    self.id = id
    self.title = title
    self.needs = needs
    self.minutes = 60 * hours + minutes
    self.isBonus = isBonus
    self.scenarios = scenarios
    self.chart = chart
    self.exploration = exploration
  }
}

/// A week's stages.
public struct Suite: WeekPackage {
  /// A week's place in the course. Only a core week is graded unless the settings list it.
  public enum Kind: Sendable {
    case core, elective
    /// Its handout is a `Walkthrough` to the full solution.
    case introduction
    /// A user's own system, whose program declares the scenarios.
    case project
  }

  public let kind: Kind
  /// "week1"
  public let week: String
  /// The starter's folder in the course files: "week1-raft". An absolute path is taken as it is.
  public let folder: String
  public let title: Text
  /// The executable product that `lab` builds.
  public let product: String
  /// The student's modules, looked through for what a node may not use.
  public package(set) var modules: [String]
  public package(set) var stages: [Stage]
  /// Every requirement that a scenario of this week may find broken.
  public let requirements: [Requirement]
  /// The names of the pages beside the stages' handouts: "cap".
  public let essays: [String]
  /// How requests, replies, outputs and statuses are shown.
  public let descriptions: any TraceDescriptions
  /// The language of its starter, solution and handouts. The scenarios are the same in all.
  public internal(set) var language: any ProgrammingLanguage = ProgrammingLanguages.standard
  /// For a project: returns the suite with the stages that its built program declares.
  public var load: (@Sendable (SuiteRunner) throws -> Suite)?

  /// Its files, if it is loaded from a folder and not built into `lab`.
  package var exercise: ExerciseFolder?

  /// Whether its kind is `project`.
  public var isProject: Bool { kind == .project }

  /// The points of the stages that are no bonus.
  public var maxPoints: Int { stages.filter { !$0.isBonus }.reduce(0) { $0 + $1.maxPoints } }
  public var maxBonusPoints: Int { stages.filter(\.isBonus).reduce(0) { $0 + $1.maxPoints } }

  public init(
    week: String, folder: String, title: Text, product: String, modules: [String], stages: [Stage],
    requirements: [Requirement] = [], essays: [String] = [],
    descriptions: any TraceDescriptions = PlainDescriptions(), kind: Kind = .core
  ) {
    self.kind = kind
    self.week = week
    self.folder = folder
    self.title = title
    self.product = product
    self.modules = modules
    self.descriptions = descriptions
    self.stages = stages.map { stage in
      var stage = stage
      for index in stage.scenarios.indices { stage.scenarios[index].descriptions = descriptions }
      return stage
    }
    self.requirements = requirements + [MessageStorm.requirement]
    self.essays = essays
  }
}
