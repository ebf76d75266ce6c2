import Checkers
@_spi(Checker) import LabKit
import Languages
@_spi(Checker) import Runner

/// What a project's program declares, validated.
package struct ProjectDefinition: Sendable {
  let scenarios: [ProjectManifest.Scenario]
  /// The invariants and goals, in the manifest's order.
  let checks: [Requirement]
  let historyModel: HistoryModel?

  static let finalReplies: Requirement = Requirement(
    "final-requests-get-replies", stage: nil, kind: .progress, title: "No progress: a request gets no reply",
    source: "final requests",
    sentence: "After the faults have stopped and the nodes have recovered, every request gets a reply.")

  var requirements: [Requirement] {
    checks + [Self.finalReplies] + [historyModel?.requirement].compactMap(\.self)
  }

  /// Throws a `BuildFailure` that lists every problem.
  init(askingProgramOf runner: SuiteRunner) throws {
    let manifest: ProjectManifest
    do { manifest = try runner.projectManifest() } catch let trouble as ProgramTrouble {
      throw BuildFailure(errors: ["the project could not be set up: \(trouble.message)"])
    }
    let problems = Self.problems(in: manifest) + manifest.scenarios.flatMap(Self.problems)
    guard problems.isEmpty else {
      throw BuildFailure(errors: problems.prefix(20) + ["See: lab read projects"])
    }
    scenarios = manifest.scenarios
    historyModel = manifest.historyModels.first.flatMap(HistoryModel.init)
    checks = manifest.checks.map { check in
      let name = Text(fromProgram: check.name)
      return Requirement(
        name.english, stage: nil, kind: check.isGoal ? .progress : .safety, title: name,
        source: check.isGoal ? "your goal" : "your invariant",
        sentence: check.isGoal
          ? "A goal must hold once the faults have stopped and the nodes have had time to recover."
          : "An invariant must hold after every handler.")
    }
  }

  /// Throws if the event says that an invariant has failed.
  func checkInvariants(_ event: TraceEvent, among nodes: ClosedRange<Int>) throws {
    guard case .output(let body) = event.kind else { return }
    let node = event.node
    var violation = try violation(
      WireCodec.decode(ProjectFailure.self, from: body), among: nodes,
      fallback: "The invariant was false after a handler of n\(node).")
    // Without names, any node's state may be a cause.
    if violation.nodes.isEmpty { violation.nodes = ([node] + nodes.filter { $0 != node }).map { NodeID($0) } }
    violation.include(nodes: [NodeID(node)])
    throw violation
  }

  /// The violation that a check reported. `fallback` is what was seen if the check gave no message.
  func violation(_ failure: ProjectFailure, among nodes: ClosedRange<Int>, fallback: Text) throws -> Violation
  {
    guard checks.indices.contains(failure.check) else { throw WireError.malformed(what: "check", offset: 0) }
    let finding = failure.finding
    return Violation(
      checks[failure.check], seen: finding.message.isEmpty ? fallback : Text(fromProgram: finding.message),
      subjects: finding.subject.map { [Subject(.key, Text(fromProgram: $0))] } ?? [],
      nodes: finding.nodes.filter(nodes.contains).map { NodeID($0) })
  }

  private static func problems(in manifest: ProjectManifest) -> [Text] {
    var problems: [Text] = []
    if !(1...100).contains(manifest.scenarios.count) {
      problems.append("a project needs 1 to 100 scenarios, but this one has \(manifest.scenarios.count)")
    }
    if manifest.checks.isEmpty, manifest.historyModels.isEmpty {
      problems.append("the project checks nothing. Add an invariant, a goal or a check of the history")
    }
    if manifest.historyModels.count > 1 {
      problems.append("a project can have only one check of the history")
    }
    for name in manifest.historyModels where HistoryModel(name) == nil {
      problems.append("\"\(Text(fromProgram: name))\" is not an isolation level")
    }
    for names in [manifest.checks.map(\.name), manifest.scenarios.map { $0.name.lowercased() }] {
      var seen: Set<String> = [""]
      problems += names.filter { !seen.insert($0).inserted }.map {
        "the name \"\(Text(fromProgram: $0))\" is empty or used twice"
      }
    }
    return problems
  }

  package static func problems(in scenario: ProjectManifest.Scenario) -> [Text] {
    var problems: [Text] = []
    func require(_ name: String, _ values: [Int], in range: ClosedRange<Int>, unit: String = "") {
      if values.isEmpty { problems.append("\(name) is empty") }
      guard let value = values.first(where: { !range.contains($0) }) else { return }
      problems.append(
        "\(name) must be from \(range.lowerBound) to \("\(range.upperBound)" + unit), not \("\(value)" + unit)"
      )
    }
    if !ProjectFolder.isValid(name: scenario.name) {
      problems.append(
        "its name must start with a letter, and have only up to 40 letters, digits, hyphens and underscores")
    }
    if scenario.name.lowercased() == "explore" { problems.append("that name is reserved") }
    require("nodes", scenario.nodes, in: 1...64)
    require("clients", [scenario.clients], in: 0...64)
    require("victims", scenario.victims ?? [1], in: 1...max(1, scenario.nodes.max() ?? 1))
    require("rounds", [scenario.rounds], in: 1...1_000)
    require("interval", [scenario.intervalMilliseconds], in: 1...600_000, unit: " ms")
    require("recovery", [scenario.recoveryMilliseconds], in: 1...600_000, unit: " ms")
    require("seeds", [scenario.seeds], in: 1...1_000_000)
    problems += scenario.faults.filter { AnyProject.Fault(rawValue: $0) == nil }.map {
      "\"\(Text(fromProgram: $0))\" is not a fault"
    }
    return problems.map { "the scenario \"\(Text(fromProgram: scenario.name))\": \($0)" }
  }
}
