/// A stage as the suite had it when an attempt was made, so that its points can be explained without that suite.
public struct StageOutline: Sendable, Hashable, Codable {
  public var id: String
  public var title: String
  public var maxPoints: Int
  public var isBonus: Bool
  /// The points without the private scenarios, which `maxPoints` includes; nil if there are none.
  public var publicPoints: Int?

  public init(id: String, title: String, maxPoints: Int, isBonus: Bool) {
    self.id = id
    self.title = title
    self.maxPoints = maxPoints
    self.isBonus = isBonus
  }
}
