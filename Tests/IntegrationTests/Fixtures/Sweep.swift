import Foundation
import TestSupport
import Testing

/// Selects the cases of a test that sweeps over the course's content.
///
/// The system tests run a sample. `Tests/run --unit` runs all cases of its unit, in each suite whose file uses this type.
enum Sweep {
  /// The unit whose cases all run; nil in a run of the sample.
  static let unit: String? = ProcessInfo.processInfo.environment["LAB_UNIT"]

  /// The cases to run, among all that a test has.
  static func cases<Case>(_ all: [Case], unit unitOf: (Case) -> String, isSampled: (Case) -> Bool) -> [Case] {
    precondition(all.contains(where: isSampled), "the sample must have a case of each test")
    // No snapshot may be left out when they are rewritten.
    guard !StudentCase.rewritesFiles else { return all }
    return all.filter { unit == nil ? isSampled($0) : unitOf($0) == unit }
  }

  /// The same for a test whose cases are units.
  static func units(_ all: [String], sample: String...) -> [String] {
    cases(all, unit: \.self, isSampled: sample.contains)
  }

  /// How often a test that is about one unit repeats its check.
  static func count(_ all: Int, in unit: String, sample: Int) -> Int { unit == Self.unit ? all : sample }

  /// For an expensive test whose kind of check has a cheaper test in the sample.
  static func only(in unit: String) -> ConditionTrait {
    .enabled(if: unit == Self.unit, "Tests/run --unit \(unit) runs it")
  }
}
