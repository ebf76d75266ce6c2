import ArgumentParser
import Runner
import Verification

/// A group of options that narrows what a check runs. Each command declares only the groups that its check uses.
protocol SelectionOptions: ParsableArguments {
  func apply(to verifier: inout Verifier)
}

extension Verifier {
  /// Creates a verifier that runs what the options select.
  init(selecting groups: any SelectionOptions...) {
    self.init()
    for group in groups { group.apply(to: &self) }
  }
}

struct DesignOption: SelectionOptions {
  @Option(
    help: ArgumentHelp("Only this design: reference, or a folder in Tests/Designs/WEEK.", valueName: "name"))
  var design: String?

  func apply(to verifier: inout Verifier) { verifier.design = design }
}

struct PatchOptions: SelectionOptions {
  @Option(help: "Only the patches whose names contain this text, or one of several with commas between.")
  var only: String?
  @Option(
    help: ArgumentHelp("Only one shard of the patches: 3/4 is the third of four.", valueName: "part"),
    transform: Self.parseShard)
  var shard: Shard?

  var isSet: Bool { only != nil || shard != nil }

  func apply(to verifier: inout Verifier) {
    verifier.only = only
    verifier.shard = shard
  }

  @Sendable private static func parseShard(_ text: String) throws -> Shard {
    guard let shard = Shard(argument: text) else { throw ValidationError("a shard is a part such as 3/4") }
    return shard
  }
}

struct ScenarioOption: SelectionOptions {
  @Option(parsing: .upToNextOption, help: ArgumentHelp("Only these stages and scenarios.", valueName: "name"))
  var scenarios: [String] = []

  func apply(to verifier: inout Verifier) { verifier.scenarioNames = scenarios }
}

struct SeedCountOption: SelectionOptions {
  @Option(help: "The number of seeds per scenario. Slow scenarios run fewer.") var seeds: Int?

  func validate() throws {
    if let seeds, seeds < 1 { throw ValidationError("--seeds must be at least 1, not \(seeds)") }
  }

  func apply(to verifier: inout Verifier) { verifier.seeds = seeds }
}
