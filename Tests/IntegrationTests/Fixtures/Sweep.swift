import Foundation
import TestSupport
import Testing

/// Selects the cases of a test that sweeps over the course's content.
///
/// The system tests run a sample. `Tests/run --unit` runs all cases of its units, in each suite whose file uses this type.
enum Sweep {
  /// The units whose cases all run. It is empty in a run of the sample.
  private static let chosen = Set(
    ProcessInfo.processInfo.environment["LAB_UNITS", default: ""].split(separator: " ").map(String.init))

  /// The cases to run, among all that a test has.
  static func cases<Case>(_ all: [Case], unit unitOf: (Case) -> String, isSampled: (Case) -> Bool) -> [Case] {
    precondition(all.contains(where: isSampled), "the sample must have a case of each test")
    // No snapshot may be left out when they are rewritten.
    guard !StudentCase.rewritesFiles else { return all }
    return all.filter { chosen.isEmpty ? isSampled($0) : chosen.contains(unitOf($0)) }
  }

  /// The same for a test whose cases are units.
  static func units(_ all: [String], sample: String...) -> [String] {
    cases(all, unit: \.self, isSampled: sample.contains)
  }

  /// How often a test that is about one unit repeats its check.
  static func count(_ all: Int, in unit: String, sample: Int) -> Int { chosen.contains(unit) ? all : sample }

  /// For an expensive test whose kind of check has a cheaper test in the sample.
  static func only(in unit: String) -> ConditionTrait {
    .enabled(if: chosen.contains(unit), "Tests/run --unit \(unit) runs it")
  }
}
