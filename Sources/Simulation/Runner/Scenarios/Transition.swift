// Temporary: deleted as soon as no week uses it.
extension Scenario {
  public func composed(oneIn period: Int = 4) -> Scenario { self }
  public func extended(oneIn period: Int = 4, clusterSizes: [Int]? = nil) -> Scenario { self }
}

extension Trial {
  public var isComposed: Bool { fullSeed != nil }
  public var isExtended: Bool { hasLastingFaults }
}
