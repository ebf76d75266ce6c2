import Checkers
import Curriculum
@_spi(Checker) import LabKit
import Platform
@_spi(Checker) import Projects
import Runner
import Workloads

extension Suite {
  /// The suite of an exercise. Throws if its checks cannot be loaded.
  package init(_ folder: ExerciseFolder) throws {
    if let problem = folder.problem { throw UsageError(problem) }
    let manifest = try ExerciseManifest(of: folder)
    try manifest.requireLibrary(in: folder)
    self.init(folder, manifest)
  }

  init(_ folder: ExerciseFolder, _ manifest: ExerciseManifest, pool: CheckPool? = nil) {
    let pool = pool ?? CheckPool(folder)
    let stages = manifest.stages.map { declared in
      let scenarios = manifest.scenarios.filter { $0.stage == declared.id }
      var stage = Stage(
        declared.id, Text(template: declared.title), needs: declared.needs, hours: 0,
        minutes: declared.minutes,
        isBonus: declared.isBonus, scenarios: scenarios.map { Scenario($0, of: manifest, pool: pool) })
      stage.reference = manifest.reference(of: declared.id, scenarios.filter { !$0.isPrivate })
      return stage
    }
    self.init(
      week: folder.name, folder: folder.url.path, title: Text(template: manifest.title),
      product: "exercise-node",
      modules: [folder.module], stages: stages, requirements: manifest.requirements(of: manifest.scenarios),
      descriptions: ExerciseDescriptions(pool: pool), kind: .elective)
    exercise = folder
    exercise?.library = manifest.library ?? []
    if let first = languages.first { self = written(in: first) }
  }
}

extension Scenario {
  /// An outage costs as much as many ordinary runs, so only one full seed in so many has one.
  private static let outagePeriod: Int = 8

  init(_ declared: ExerciseManifest.Scenario, of manifest: ExerciseManifest, pool: CheckPool) {
    let phases = ScenarioPhases<ExerciseRun>(
      faultRounds: declared.skipsRounds == true ? 0 : declared.plan.rounds
    ) { _, run in
      try run.runScripts()
    }
    let hasOutages = declared.outageSeconds ?? 0 > 0
    self.init(
      declared.id, Text(template: declared.title), points: declared.points, seeds: declared.plan.seeds,
      program: declared.exerciseProgram.id,
      clusterSizes: declared.plan.nodes.map { $0 - declared.provided.count },
      // A script says by itself where it hands over.
      fullSeeds: FullSeeds(handsOver: false, lastingFaultsOneIn: hasOutages ? Self.outagePeriod : nil)
    ) { trial in
      try pool.withProcess { try phases.run(ExerciseRun(trial, declared, of: manifest, in: $0)) }
    }
    isPrivate = declared.isPrivate
  }
}

extension ExerciseManifest {
  /// A stage's reference page. It comes from the checks, so it states everything that they require.
  fileprivate func reference(of stage: String, _ scenarios: [Scenario]) -> Text {
    let rows = scenarios.map { scenario -> Text in
      let faults: Text = scenario.plan.faults.isEmpty ? "" : " Random faults: \(scenario.plan.faultList)."
      let seconds = scenario.outageSeconds ?? 0
      let outage: Text = seconds == 0 ? "" : " In some seeds, a fault or a wait lasts \(seconds) s."
      return "- `\(scenario.id)`: \(Text(template: scenario.title)). "
        + scenario.pointsAndNodes + scenario.networkSentences + faults + outage
    }
    let rules = requirements(of: scenarios).map { "- **\($0.title).** \($0.sentence)" as Text }
    let parts: [Text] = [
      "# \(stage): scenarios", rows.joined(by: "\n"), "## Requirements", rules.joined(by: "\n"),
    ]
    return parts.joined(by: "\n\n")
  }
}

extension ExerciseManifest.Scenario {
  fileprivate var pointsAndNodes: Text {
    let fixedCount = provided.count + (roles ?? []).compactMap(\.count).reduce(0, +)
    let sizes = plan.nodes.map { "\($0 - fixedCount)" }
    guard let roles else { return "Points: \(points). Cluster sizes: \(sizes.joined(separator: ", "))." }
    let counts = roles.map { role in
      "\(role.count.map(String.init) ?? sizes.joined(separator: "/")) × `\(role.name)`"
    }
    return "Points: \(points). Nodes: \(counts.joined(separator: ", "))."
  }

  fileprivate var networkSentences: Text {
    guard let network else { return "" }
    let shortest = network.minDelayMicroseconds / 1_000
    let longest = network.maxDelayMicroseconds / 1_000
    var text: Text =
      shortest == longest
      ? " A message takes \(longest) ms." : " A message takes \(shortest) to \(longest) ms."
    let lossPercent = network.lossPartsPerMillion / 10_000
    if lossPercent > 0 { text += " Links always lose \(lossPercent) % of the messages." }
    if network.isFIFO { text += " Links are FIFO: they keep the order of messages." }
    return text
  }
}
