import Curriculum
import Localization
import Runner

/// What a week's scenarios exercise and what they leave out, stage by stage.
package struct CoverageReport {
  private var stages: [(id: String, coverage: Coverage)] = []

  private let scripted: [ScenarioResult]

  /// Sums up the coverage of each stage's scenarios.
  package init(_ suite: Suite, _ results: [ScenarioResult]) {
    scripted = results.filter { $0.scenario.situation != nil }
    for stage in suite.stages {
      let own = results.filter { result in stage.scenarios.contains { $0.id == result.scenario.id } }
      guard !own.isEmpty else { continue }
      stages.append((stage.id, own.reduce(into: Coverage()) { $0.merge($1.coverage) }))
    }
  }

  /// The pairs of operation and fault that never occur together, then the situations with their counts.
  package var lines: [String] {
    let weekFaults = stages.reduce(into: Set<Coverage.Fault>()) { $0.formUnion($1.coverage.faults) }
    let gaps = stages.flatMap { id, coverage in
      Self.gaps(in: coverage, among: weekFaults).map { "  \(id)  \($0)" }
    }
    let situations = stages.flatMap { id, coverage in
      coverage.situations.sorted { $0.key < $1.key }.map { "  \(id)  \($0.key): \($0.value)" }
    }
    let scripts = scripted.map {
      "  \($0.scenario.id)  \($0.seedsReached) of \($0.seedsRun): \($0.scenario.situation?.english ?? "")"
    }
    let ofScripts = scripts.isEmpty ? [] : ["Seeds in which a script reached its situation:"] + scripts
    return ["Operations and faults that never occur together:"] + (gaps.isEmpty ? ["  none"] : gaps)
      + (situations.isEmpty ? [] : ["Situations reached:"] + situations) + ofScripts
  }

  private static func gaps(in coverage: Coverage, among faults: Set<Coverage.Fault>) -> [String] {
    let operations = coverage.operations.sorted { $0.key < $1.key }
    let missing =
      [("any operation", faults.subtracting(coverage.faults))]
      + operations.map { ($0.key, coverage.faults.subtracting($0.value)) }
    return missing.filter { !$1.isEmpty }.map { name, faults in
      "\(name): " + Coverage.Fault.allCases.filter(faults.contains).map(\.rawValue).joined(separator: ", ")
    }
  }
}
