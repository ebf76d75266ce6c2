import LabKit
import Runner

extension Trial {
  /// True in so many of 100 draws.
  func chance(percent: Int) -> Bool { choices.chance(partsPerMillion: percent * 10_000) }
}
