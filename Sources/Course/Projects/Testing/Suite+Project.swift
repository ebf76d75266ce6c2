import Checkers
import Curriculum
@_spi(Checker) import LabKit
import Runner
import Workloads

extension Suite {
  /// The suite of the project in the folder `name`. It has no stages until it is `loaded(by:)` its program.
  package static func project(named name: String) -> Suite {
    var suite = project(named: name, stages: [], requirements: [])
    suite.load = { runner in
      let definition = try ProjectDefinition(askingProgramOf: runner)
      let scenarios = definition.scenarios.map { plan in
        var scenario = Scenario(
          "\(name).\(plan.name)",
          plan.faultList,
          points: 0, seeds: plan.seeds, program: ProjectManifest.program, clusterSizes: plan.nodes,
          fullSeeds: nil, faultRounds: plan.rounds, workload: { ProjectRun($0, plan, of: definition) })
        scenario.isSelfChecked = true
        return scenario
      }
      return project(
        named: name,
        stages: [
          Stage(
            name, "(your own project)", needs: [], hours: 0, scenarios: scenarios,
            exploration: definition.exploration)
        ],
        requirements: definition.requirements)
    }
    return suite
  }

  private static func project(named name: String, stages: [Stage], requirements: [Requirement]) -> Suite {
    Suite(
      week: name, folder: "project", title: "(your own project)", product: "project-node", modules: ["App"],
      stages: stages, requirements: requirements, descriptions: ProjectDescriptions(), kind: .project)
  }
}

/// Shows the texts that the program has put into requests and replies.
private struct ProjectDescriptions: TraceDescriptions {
  func request(_ body: [UInt8], in program: String) -> RequestDescription? {
    reply(body, in: program).map { RequestDescription($0) }
  }

  func reply(_ body: [UInt8], in program: String) -> Text? {
    guard let text = try? DescribedBody(wireBytes: body).text, !text.isEmpty else { return nil }
    return Text(fromProgram: text)
  }

  /// The only output is a failed invariant.
  func isShown(output body: [UInt8]) -> Bool { false }

  func fieldNames(of node: Int, in program: String) -> [String] { [] }
}

extension ProjectManifest.Scenario {
  /// "crash, clock skew"
  package var faultList: Text {
    guard !faults.isEmpty else { return "no faults" }
    return Text(
      verbatim: faults.joined(separator: ", ").map { $0.isUppercase ? " " + $0.lowercased() : String($0) }
        .joined())
  }
}
