/// What a stage is worth in an instructor's course, which may differ from its points in the suite.
public struct StageWorth: Sendable, Equatable {
  /// The points for passing every scenario. With 0, the stage is not graded.
  public let points: Int
  /// Whether the points come on top of the week's maximum.
  public let isBonus: Bool

  /// Creates the worth of a stage.
  public init(points: Int, isBonus: Bool) {
    self.points = points
    self.isBonus = isBonus
  }

  /// The hundredths of a point for `earned` of the stage's `total` points in the suite, rounded half up.
  public func hundredths(for earned: Int, of total: Int) -> Int {
    total == 0 ? 0 : (200 * points * earned + total) / (2 * total)
  }
}
