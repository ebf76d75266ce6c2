import Platform
import SharedRecords

/// The weight of a week or an assignment, as the settings give it.
public struct Weight: Sendable, Equatable {
  /// The number, in hundredths.
  public let hundredths: Int
  /// Whether it was written with a percent sign.
  public let isPercentage: Bool
}

/// How weeks or assignments add up to the total: as a plain sum or, if any has a weight, as a weighted percentage.
public struct CourseTotal: Sendable {
  /// Whether it is a weighted percentage.
  public let isWeighted: Bool
  /// The weeks or assignments that the weights are given for.
  let weightedItems: [GradeItem]
  package let items: [GradeItem]
  /// What one point of each part adds to the total.
  private var rates: [Scope: Double] = [:]

  /// Creates the total of a course.
  public init(_ schedule: Schedule) {
    items = schedule.totalItems
    let hasWeekWeights = schedule.weeks.contains { $0.kind == .week && $0.rules.weight != nil }
    // Work without required points has no maximum to compare with.
    weightedItems = (hasWeekWeights ? schedule.weeks : items).filter { $0.maxPoints > 0 }
    let percentages = Self.percentages(of: weightedItems.map(\.rules.weight))
    isWeighted = percentages != nil
    for (item, percentage) in zip(weightedItems, percentages ?? []) {
      for part in item.parts { rates[part.scope] = percentage / Double(item.maxPoints) }
    }
    // A bonus that is an assignment of its own is worth as much as its week's other points.
    for week in schedule.weeks where week.maxPoints > 0 {
      let rate = share(of: week.parts) / Double(week.maxPoints)
      for part in week.parts where rates[part.scope] == nil { rates[part.scope] = rate }
    }
  }

  private static func percentages(of weights: [Weight?]) -> [Double]? {
    let given = weights.compactMap { $0 }
    let sum = given.reduce(0) { $0 + $1.hundredths }
    let missing = Double(weights.count - given.count)
    let isComplete = sum == 10_000 || (sum == 100 && given.contains { $0.hundredths % 100 != 0 })
    let standard: Double =
      isComplete
      ? 0 : given.contains(where: \.isPercentage) ? Double(max(0, 10_000 - sum)) / max(1, missing) : 100
    let all = Double(sum) + missing * standard
    guard !given.isEmpty, all > 0 else { return nil }
    return weights.map { 100 * ($0.map { Double($0.hundredths) } ?? standard) / all }
  }

  /// The total for full points without a bonus.
  public var maxPoints: Int { isWeighted ? 100 : items.reduce(0) { $0 + $1.maxPoints } }

  package func rate(of part: GradeItem.Part) -> Double { isWeighted ? rates[part.scope] ?? 0 : 1 }

  package func share(of parts: [GradeItem.Part]) -> Double {
    parts.reduce(0) { $0 + rate(of: $1) * Double($1.maxPoints) }
  }

  /// The total in hundredths, from each part's hundredths.
  public func hundredths(of points: (GradeItem.Part) -> Int) -> Int {
    Self.rounded(items.flatMap(\.parts).reduce(0) { $0 + Double(points($1)) * rate(of: $1) })
  }

  /// An exact half must round up, even if a division leaves it a little below.
  package static func rounded(_ value: Double) -> Int { Int((value + 1e-6).rounded()) }

  /// The percentage of a week or an assignment in hundredths, for display; nil if the total is a plain sum.
  public func percentageHundredths(of item: GradeItem) -> Int? {
    isWeighted ? Self.rounded(100 * share(of: item.parts)) : nil
  }

  /// Some weeks or assignments with their percentages, on one line; nil if the total is a plain sum.
  ///
  /// By default, they are those that the total is made of.
  public func shares(of shown: [GradeItem]? = nil) -> String? {
    guard isWeighted else { return nil }
    return (shown ?? items).map {
      "\($0.name) \(Decimals.text(hundredths: percentageHundredths(of: $0) ?? 0)) %"
    }
    .joined(separator: ", ")
  }
}
