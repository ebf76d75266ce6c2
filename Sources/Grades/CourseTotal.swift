import Platform
import Records

/// A week's weight, as the settings give it.
public struct Weight: Sendable, Equatable {
  /// The number, in hundredths.
  public let hundredths: Int
  /// Whether it was written with a percent sign.
  public let isPercentage: Bool
}

/// How the weeks add up to the total: as a plain sum or, if any week has a weight, as a weighted percentage.
public struct CourseTotal: Sendable {
  /// Each week's percentage of the total; nil if the total is a plain sum.
  public let percentages: [String: Double]?
  private let weeks: [CourseWeek]

  /// Creates the total of a course's weeks.
  public init(_ weeks: [CourseWeek], settings: CourseSettings) {
    self.weeks = weeks
    // A week without required points has no maximum to compare with.
    let graded = weeks.filter { $0.maxPoints > 0 }.map {
      (week: $0.week, weight: settings.rules(of: $0.week).weight)
    }
    let given = graded.compactMap(\.weight)
    let sum = given.reduce(0) { $0 + $1.hundredths }
    let missing = Double(graded.count - given.count)
    let isComplete = sum == 10_000 || (sum == 100 && given.contains { $0.hundredths % 100 != 0 })
    let standard: Double =
      isComplete
      ? 0 : given.contains(where: \.isPercentage) ? Double(max(0, 10_000 - sum)) / max(1, missing) : 100
    let all = Double(sum) + missing * standard
    percentages =
      given.isEmpty || all == 0
      ? nil
      : Dictionary(
        uniqueKeysWithValues: graded.map {
          ($0.week, 100 * ($0.weight.map { Double($0.hundredths) } ?? standard) / all)
        })
  }

  /// The total for full points without a bonus.
  public var maxPoints: Int { percentages == nil ? weeks.reduce(0) { $0 + $1.maxPoints } : 100 }

  /// The total in hundredths, from each week's hundredths.
  ///
  /// - Parameter excused: The weeks that do not count. The others are scaled up to the full total.
  public func hundredths(of points: [String: Int], excused: Set<String> = []) -> Int {
    var (sum, counted, all): (Double, Double, Double) = (0, 0, 0)
    for week in weeks {
      let share = percentages.map { $0[week.week] ?? 0 } ?? Double(week.maxPoints)
      all += share
      guard !excused.contains(week.week) else { continue }
      counted += share
      sum +=
        Double(points[week.week] ?? 0) * (percentages == nil ? 1 : share / Double(max(1, week.maxPoints)))
    }
    // An exact half must round up, even if the division leaves it a little below.
    return Int((sum * (counted > 0 ? all / counted : 1) + 1e-6).rounded())
  }

  /// A week's percentage in hundredths, for display; nil if the total is a plain sum.
  public func percentageHundredths(of week: String) -> Int? {
    percentages.map { Int((100 * ($0[week] ?? 0)).rounded()) }
  }

  /// Each week with its percentage, on one line; nil if the total is a plain sum.
  public var shares: String? {
    percentages.map { _ in
      weeks.map { "\($0.week) \(Decimals.text(hundredths: percentageHundredths(of: $0.week) ?? 0)) %" }
        .joined(separator: ", ")
    }
  }
}
