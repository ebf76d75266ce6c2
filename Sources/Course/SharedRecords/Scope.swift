/// What a record applies to: a week, some stages, or the whole course.
///
/// An assignment is stored as its stages, so a record stays valid when the settings rename the assignment or move its deadline.
public struct Scope: Sendable, Hashable {
  /// The week; the first one if the stages are from several. Empty for the whole course.
  public let week: String
  /// The assignment's name when the record was made; nil for a week.
  public let assignment: String?
  /// The ids of the stages; nil for all of the week.
  public let stages: [String]?

  /// Every assignment, also those that the settings add later.
  public static let course: Scope = Scope(week: "")

  /// Creates the scope of a week, or of an assignment with its stages.
  public init(week: String, assignment: String? = nil, stages: [String]? = nil) {
    self.week = week
    self.assignment = assignment
    self.stages = stages
  }

  /// What commands call it.
  public var name: String { assignment ?? week }

  /// The option that selects it: "--week week1".
  public var option: String { (assignment == nil ? "--week " : "--assignment ") + name }

  /// Whether it has a stage in common with a scope that lies within one week.
  public func overlaps(_ other: Scope) -> Bool {
    guard let stages, let others = other.stages else { return week.isEmpty || week == other.week }
    return stages.contains(where: others.contains)
  }
}
