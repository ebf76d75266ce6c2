import Curriculum

/// The units and stages that a course has, in its order.
package struct Topics: Sendable, Equatable {
  /// The entries, each the name of a unit or the id of a stage.
  package private(set) var names: [String] = []
  /// The units that an entry names or belongs to.
  package private(set) var weeks: [String] = []
  /// The ids of the stages.
  package private(set) var stages: [String] = []
  /// The unit of each of those.
  private var stageWeeks: [String] = []

  /// A stage's place in the order. The stages of `week` come first, until another unit interrupts them in the list.
  package func rank(of stage: String, preferring week: String?) -> Int {
    guard let index = stages.firstIndex(of: stage) else { return .max }
    let isPreferred = stageWeeks.drop { $0 != week }.prefix { $0 == week }.indices.contains(index)
    return isPreferred ? index - stages.count : index
  }

  mutating func append(_ name: String, stages ids: [String], of week: String) {
    assert(!ids.contains(where: stages.contains), "a stage is listed once")
    names.append(name)
    stages += ids
    stageWeeks += ids.map { _ in week }
    if !weeks.contains(week) { weeks.append(week) }
  }
}

extension CourseSettings {
  /// The units that the course consists of, in its order. Without `topics`, these are all of `suites`.
  ///
  /// Each has only its listed stages, and those that they need.
  package func units(among suites: [Suite]) -> [Suite] {
    guard let topics else { return suites }
    return topics.weeks.compactMap { week in
      guard var suite = suites.first(where: { $0.week == week }) else { return nil }
      let kept = suite.stages.filter { topics.stages.contains($0.id) }.flatMap(suite.withPrerequisites)
      suite.stages.removeAll { stage in !kept.contains { $0.id == stage.id } }
      return suite
    }
  }

  /// Whether a stage is among the topics. Without `topics`, every stage is.
  package func lists(stage id: String) -> Bool { topics?.stages.contains(id) ?? true }

  /// Where the file has to list a unit to make it part of the course.
  package var listingKey: String { (topics == nil ? Key.weeks : Key.topics).rawValue }
}
