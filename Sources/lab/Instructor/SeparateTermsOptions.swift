import ArgumentParser
import Curriculum
import Intake

/// The options that `grade-one` had before `--terms`. `lab` no longer passes them, but released flags keep working.
struct SeparateTermsOptions: ParsableArguments {
  @Option var week: String?
  @Option var seeds: Int?
  @Option var rejudging: String?
  @Option var stage: [String] = []
  @Flag var search: Bool = false
  @Flag var unsandboxed: Bool = false

  func parameters() throws -> GradingParameters {
    guard let week, let seeds else { throw ValidationError("Pass --terms, or both --week and --seeds.") }
    var parameters = GradingParameters(
      week: try Lab.suite(week).week, seeds: seeds, isSandboxed: !unsandboxed, reason: "lab grade",
      rejudging: rejudging)
    parameters.searchesAllSeeds = search
    parameters.onlyStages = stage.isEmpty ? nil : stage
    return parameters
  }
}
