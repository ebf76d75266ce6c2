import Foundation
import Languages

/// What an instructor decides about a course. Read from `course.yaml`.
public struct CourseSettings: Sendable, Equatable {
  /// The name of the file that holds them.
  public static let fileName: String = "course.yaml"

  public var course = "Distributed Systems"
  public var timeZone = TimeZone.gmt
  /// How many late days a student may spend over the whole course before they cost points.
  public var freeDays = 0
  /// The units and stages that the course has; nil for the core weeks and the units that `weeks` lists.
  package var topics: Topics?
  /// What holds in every week that says nothing else.
  public var rules = WeekRules()
  /// The rules of weeks that say something of their own, complete.
  public var weeks: [String: WeekRules] = [:]
  /// The assignments that the file names. Stages that are in none of them have one per week and deadline.
  public var assignments: [AssignmentRules] = []
  /// The releases that submissions are graded with, by the id of the programming language.
  public var graderVersions: [String: LanguageVersion] = [:]
  /// When `lab serve` shows participants the result of what they sent.
  ///
  /// Nil means at once for work without a due date, and after the release for other work.
  public var results: ResultTiming?
  /// How many times per hour one participant may use `lab submit --send`.
  public var submissionsPerHour: Int = 6
  /// What the file says that may not be what its author meant, each with its line.
  public var warnings: [String] = []
  /// The weeks and stages that the file names, and that were skipped because this `lab` does not have them.
  public var skippedNames: [String] = []
  /// The assignments that lack a stage for that reason.
  public var incompleteAssignments: Set<String> = []

  public init() {}

  public func rules(of week: String) -> WeekRules {
    weeks[week] ?? assignments.first { $0.name == week }?.rules ?? rules
  }
}

/// What holds in one week.
public struct WeekRules: Sendable, Equatable {
  /// What the week is called in other systems; none for its own name.
  public var title: String?
  /// The last moment that is not late; none if nothing is ever late.
  public var due: Date?
  /// How long after the due date nothing is lost yet.
  public var graceSeconds = 0
  /// How much of the points earned each late day costs that has begun.
  public var percentADay = 0.0
  /// The largest share of the earned points that lateness can cost, in percent.
  public var maxPenaltyPercent: Double = 100
  /// How many of a student's free days one assignment may use; nil for all.
  public var maxFreeDays: Int?
  /// How long after the due date a submission still counts; none if it always does.
  public var hardStopSeconds: Int?
  /// Which of several submissions counts.
  public var counts = CountingSubmission.latest
  /// Whether bonus points are added to the others.
  public var addsBonus = true
  /// How many seeds each scenario is run with in grading; none for what `lab grade` takes by itself.
  public var seedsPerScenario: Int?
  public var feedback = Feedback.property
  /// Whether students get pictures of their failing runs when these are released, and not only what brings them back.
  public var showsPictures = true
  /// Whether one submission may count for several students.
  public var allowsTeams = false
  /// The ids of the programming languages that are accepted; nil for all.
  public var programmingLanguages: [String]?
  /// Its share of the total, relative to the other weeks or assignments.
  public var weight: Weight?
  /// What differs from the suite, by stage id.
  public var stages: [String: StageRules] = [:]

  public init() {}
}

/// An assignment as the settings name it.
public struct AssignmentRules: Sendable, Equatable {
  /// What commands call it.
  public var name: String
  /// The ids of its stages; none if a person marks it.
  public var stages: [String] = []
  /// The maximum of work that a person marks.
  public var points: Int?
  /// Its title, due date and late policy.
  public var rules: WeekRules
}

public enum CountingSubmission: String, Sendable, CaseIterable {
  case latest, best
}

/// When participants see the result of a submission that they sent to `lab serve`.
public enum ResultTiming: String, Sendable, CaseIterable {
  /// As soon as it is graded.
  case atOnce = "at_once"
  /// After `lab grade --release`.
  case afterRelease = "after_release"
}

/// What students are told of runs that they cannot see.
public enum Feedback: String, Sendable, CaseIterable {
  /// The points of each stage.
  case nothing
  /// Which scenarios failed, and the name of the property that broke.
  case property
  /// All that the grader's report says.
  case full
}
