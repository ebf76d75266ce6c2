import Curriculum
@_spi(Checker) import LabKit
import Languages
import Platform
import Projects
import Runner

/// What an exercise's checks declare and where, for messages to its author.
package struct ExerciseOutline {
  /// A script, an invariant, a goal, a budget or a check of the history.
  package struct Check: Sendable {
    /// The id of its requirement.
    package let id: String
    /// Its English title.
    package let title: String
    /// Its file and line.
    package let location: String
    /// The ids of the scenarios to which it applies.
    package fileprivate(set) var scenarios: Set<String>
  }

  /// Each check once, even if several programs have it.
  package private(set) var checks: [Check] = []
  /// The programs that scenarios run, with the file and line that declare each.
  package private(set) var programs: [(name: String, location: String)] = []
  /// The same for those that no scenario runs.
  package private(set) var unusedPrograms: [(name: String, location: String)] = []
  private let folder: ExerciseFolder
  private let manifest: ExerciseManifest

  /// Loads the checks. Throws if they have a mistake.
  package init(of folder: ExerciseFolder) throws {
    self.folder = folder
    manifest = try ExerciseManifest(of: folder)
    let scenarios = manifest.scenarios
    guard case .locations(let locations, let declared) = try CheckProcess(folder).ask(.locations),
      locations.count == manifest.checks.count
    else { throw LabError("the checks of \(folder.name) do not match their manifest") }
    for (index, check) in manifest.checks.enumerated() {
      add(check.id, check.title, at: locations[index], in: scenarios.filter { $0.checks.contains(index) })
    }
    let running = Set(scenarios.flatMap(\.exerciseProgram.roles).map(\.name))
    for program in declared {
      let own = scenarios.filter { program.scenarios.contains($0.id) }
      let located = program.names.map { ($0, path(program.declaration)) }
      programs += located.filter { running.contains($0.0) }
      unusedPrograms += located.filter { !running.contains($0.0) }
      guard let location = program.history, let model = own.first?.historyModel.flatMap(HistoryModel.init)
      else { continue }
      add(model.requirement.id, model.requirement.title.english, at: location, in: own)
    }
  }

  /// Nil unless scenarios have crashes or partitions, and the author has not said how long these may last.
  package var outageProblem: Text? {
    let hasOutages = manifest.scenarios.flatMap(\.plan.faults).contains {
      ["crash", "partition"].contains($0)
    }
    guard hasOutages, manifest.scenarios.allSatisfy({ $0.outageSeconds == nil }) else { return nil }
    return """
      \(path(CheckProgram.mainFile)): say how long a crash or a partition may last. Add outage_ms=120_000 to \
      Exercise(...), which finds code that gives up after a timeout, or outage_ms=0 for a few seconds only.
      """
  }

  /// Whether two clients sent equal requests in a scenario whose history has retries.
  package static func hasEqualRequests(in result: ScenarioResult) -> Bool {
    result.tally.count(ProjectClients.equalRequestsCount) > 0
  }

  /// Says why a failure is not the program's, if it does not repeat in new processes. Otherwise it returns nil.
  package func unrepeatable(_ failure: ScenarioResult, _ runner: SuiteRunner) throws -> String? {
    guard failure.outcome == .failed, let seed = failure.failingSeed,
      let declared = manifest.scenarios.first(where: { $0.id == failure.scenario.id })
    else { return nil }
    let pool = CheckPool(folder)
    let again = runner.runSeed(Scenario(declared, of: manifest, pool: pool), seed, runner.makePool())
    guard again.outcome != .failed else { return nil }
    let finding = "\(declared.id) fails, but the same seed does not fail in new processes."
    guard case .global(let name, let location) = try pool.withProcess({ try $0.ask(.state) }) else {
      return finding + " So the checks or the solution use the random module, real time or global state."
    }
    return "\(path(location)): the checks keep `\(name)` from one run to the next. Use run.memory instead. "
      + finding
  }

  private mutating func add(
    _ id: String, _ title: String, at location: String, in scenarios: [ExerciseManifest.Scenario]
  ) {
    if let index = checks.firstIndex(where: { $0.id == id }) {
      checks[index].scenarios.formUnion(scenarios.map(\.id))
    } else {
      checks.append(
        Check(id: id, title: title, location: path(location), scenarios: Set(scenarios.map(\.id))))
    }
  }

  private func path(_ location: String) -> String {
    folder.url.path.pathFromCurrentFolder + "/" + location
  }
}
