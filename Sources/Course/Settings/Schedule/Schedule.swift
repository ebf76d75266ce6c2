import Foundation
import Localization
import SharedRecords

/// What is due when: the weeks of a course, and the assignments that the settings make of their stages.
public struct Schedule: Sendable {
  /// The settings that it is made from.
  public let settings: CourseSettings
  /// The weeks that are graded, and the work that a person marks, in the order of the course.
  public let course: [CourseWeek]
  /// An item for each element of `course`.
  public let weeks: [GradeItem]
  /// In the order of their due dates. Those without one are last.
  public let assignments: [GradeItem]

  /// Creates the schedule. Stages that no assignment names get one per week and deadline.
  ///
  /// - Parameter ownDues: For one student's view, the due dates that differ from the class's, by assignment.
  public init(_ settings: CourseSettings, weeks all: [CourseWeek], ownDues: [String: Date] = [:]) {
    let course = settings.graded(all)
    let named = settings.assignments.compactMap { Self.assignment($0, in: course, settings) }
    var items = named + course.flatMap { Self.implicitAssignments(of: $0, settings) }
    for index in items.indices {
      if let due = ownDues[items[index].name] { items[index].rules.due = due }
    }
    let assignments = items.enumerated()
      .sorted {
        ($0.element.rules.due ?? .distantFuture, $0.offset) < (
          $1.element.rules.due ?? .distantFuture, $1.offset
        )
      }
      .map(\.element)
    self.settings = settings
    self.course = course
    self.assignments = assignments
    weeks = course.map { week in
      assignments.first { $0.kind == .marked && $0.name == week.week }
        ?? GradeItem(
          kind: .week, name: week.week, title: week.title, exportTitle: Self.exportTitle(of: week, settings),
          scope: Scope(week: week.week), parts: assignments.flatMap(\.parts).filter { $0.week == week.week },
          rules: settings.rules(of: week.week))
    }
  }

  /// Creates the schedule of a week that is not part of the course. It does not spend the free days of the course's weeks.
  public init(_ settings: CourseSettings, unlisted week: String, among all: [CourseWeek]) {
    var settings = settings
    (settings.weeks[week], settings.assignments) = (settings.rules, [])
    settings.topics = nil
    self.init(settings, weeks: all.filter { $0.week == week })
  }

  /// The assignments without those of weeks whose stages were all dropped.
  public var assignmentsWithPoints: [GradeItem] {
    assignments.filter { $0.maxPoints + $0.maxBonusPoints > 0 }
  }

  /// Whether the settings group stages into assignments. If not, the course is defined by its weeks.
  public var isByAssignment: Bool { settings.assignments.contains { $0.points == nil } }

  /// What the total is made of.
  public var totalItems: [GradeItem] { isByAssignment ? assignmentsWithPoints : weeks }

  /// The assignments that have stages of a week or an assignment, in order.
  public func assignments(in item: GradeItem) -> [GradeItem] {
    assignments.filter { $0.overlaps(item.scope) }
  }

  /// The assignment with this name, or with the stage of this id, in any letter case.
  public func assignment(named word: String) -> GradeItem? {
    let word = word.precomposedStringWithCanonicalMapping.lowercased()
    return assignments.first { $0.name.lowercased() == word }
      ?? assignments.first { $0.stages.contains { $0.lowercased() == word } }
  }

  /// When a stage is due for the class; nil if it is never late.
  public func due(ofStage id: String, in week: String) -> Date? {
    guard let assignment = assignments.first(where: { $0.stages.contains(id) }) else {
      return settings.rules(of: week).due(ofStage: id)
    }
    return assignment.rules.due
  }

  private static func exportTitle(of week: CourseWeek, _ settings: CourseSettings) -> String {
    settings.rules(of: week.week).title ?? "\(week.week) \(week.title.english)"
  }

  private static func assignment(_ own: AssignmentRules, in course: [CourseWeek], _ settings: CourseSettings)
    -> GradeItem?
  {
    var parts = course.compactMap { week -> GradeItem.Part? in
      let stages = graded(in: week, settings).filter { own.stages.contains($0.id) }
      return stages.isEmpty ? nil : part(stages, of: week, in: own.name, settings)
    }
    if let points = own.points {
      let scope = Scope(week: own.name, assignment: own.name)
      parts = [GradeItem.Part(scope: scope, stages: [], maxPoints: points, maxBonusPoints: 0)]
    }
    guard let first = parts.first else { return nil }
    let stages = parts.flatMap(\.stages)
    return GradeItem(
      kind: own.points == nil ? .assignment : .marked, name: own.name,
      title: Text(verbatim: own.rules.title ?? stages.joined(separator: ", ")),
      exportTitle: own.rules.title ?? own.name,
      scope: own.points == nil ? Scope(week: first.week, assignment: own.name, stages: stages) : first.scope,
      parts: parts, rules: own.rules)
  }

  private static func implicitAssignments(of week: CourseWeek, _ settings: CourseSettings) -> [GradeItem] {
    guard !week.isMarked else { return [] }
    let weekRules = settings.rules(of: week.week)
    let all = graded(in: week, settings)
    let rest = all.filter { stage in !settings.assignments.contains { $0.stages.contains(stage.id) } }
    let groups = Dictionary(grouping: rest) { weekRules.due(ofStage: $0.id) }
    let isWhole = rest.count == all.count && groups.count <= 1
    return (all.isEmpty ? [weekRules.due: []] : groups).map { due, stages in
      var rules = weekRules
      rules.due = due
      let name = isWhole ? week.week : "\(week.week)-\(stages[0].id)"
      let part = part(stages, of: week, in: isWhole ? nil : name, settings)
      let ids = part.stages.joined(separator: ", ")
      return GradeItem(
        kind: .assignment, name: name, title: isWhole ? week.title : Text(verbatim: ids),
        exportTitle: isWhole ? exportTitle(of: week, settings) : "\(week.week) \(week.title.english): \(ids)",
        scope: part.scope, parts: [part], rules: rules)
    }
  }

  private static func graded(in week: CourseWeek, _ settings: CourseSettings) -> [StageOutline] {
    week.stages.filter { settings.rules(of: week.week).worth(of: $0).points > 0 }
  }

  /// - Parameter assignment: Nil if the part is the whole week.
  private static func part(
    _ stages: [StageOutline], of week: CourseWeek, in assignment: String?, _ settings: CourseSettings
  ) -> GradeItem.Part {
    let rules = settings.rules(of: week.week)
    func points(isBonus: Bool) -> Int {
      stages.map(rules.worth).filter { $0.isBonus == isBonus }.reduce(0) { $0 + $1.points }
    }
    let ids = stages.map(\.id)
    return GradeItem.Part(
      scope: Scope(week: week.week, assignment: assignment, stages: assignment == nil ? nil : ids),
      stages: ids,
      maxPoints: assignment == nil ? week.maxPoints : points(isBonus: false),
      maxBonusPoints: rules.addsBonus ? points(isBonus: true) : 0)
  }
}
