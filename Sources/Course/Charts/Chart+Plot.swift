import Localization

extension Chart {
  /// Several things by two quantities, of which neither should be great, with a bound on both: whoever is within the box keeps
  /// them.
  public struct Plot: Sendable, Hashable {
    public let title: Text
    /// What to look for in it.
    public let remark: Text
    /// To the right, and upwards.
    public let across: Axis
    public let upwards: Axis
    /// What the student's code is compared with, in an order: a line joins them.
    public let others: [Point]
    public let own: Point

    public init(title: Text, remark: Text, across: Axis, upwards: Axis, others: [Point], own: Point) {
      self.title = title
      self.remark = remark
      self.across = across
      self.upwards = upwards
      self.others = others
      self.own = own
    }
  }

  /// A quantity, what the end of its axis stands for, and what is allowed of it.
  public struct Axis: Sendable, Hashable {
    /// With its unit: "false suspicions in a minute".
    public let title: Text
    public let scale: Double
    public let bound: Double

    public init(_ title: Text, scale: Double, bound: Double) {
      self.title = title
      self.scale = scale
      self.bound = bound
    }

    /// Where a value stands between the beginning, 0, and the end, 1. What is greater than the scale stands at the end.
    public func place(of value: Double) -> Double { scale > 0 ? min(1, max(0, value / scale)) : 0 }
  }

  public struct Point: Sendable, Hashable {
    /// "yours", "a timeout of 2 s"
    public let words: Text
    public let across: Double
    public let upwards: Double

    public init(_ words: Text, across: Double, upwards: Double) {
      self.words = words
      self.across = across
      self.upwards = upwards
    }
  }
}
