import ArgumentParser
import Foundation
import Verification

// The commands that check how failures are explained.

struct ScreensCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "screens",
    abstract: "Count the mutants whose failure screen shows the cause, and what each clue adds to that.")

  @OptionGroup var unit: UnitOptions
  @OptionGroup var design: DesignOption
  @OptionGroup var patches: PatchOptions
  @OptionGroup var seeds: SeedCountOption
  @Option(
    help: ArgumentHelp("Save the screens here, and reuse the runs saved there.", valueName: "folder"),
    completion: .directory)
  var output: String?

  func run() throws {
    try Verifier(selecting: design, patches, seeds)
      .verifyScreens(unit.suite(), unit.announceSeed(), savingTo: output.map { URL(fileURLWithPath: $0) })
  }
}

struct StepRulesCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "step-rules", abstract: "Check that the designs break no step rule.",
    discussion: "Uses 100 seeds per scenario unless you set --seeds.")

  @OptionGroup var unit: UnitOptions
  @Flag(help: "Check the variants instead.") var variants: Bool = false
  @OptionGroup var design: DesignOption
  @OptionGroup var patches: PatchOptions
  @OptionGroup var scenarios: ScenarioOption
  @OptionGroup var seeds: SeedCountOption

  func validate() throws {
    if patches.isSet, !variants {
      throw ValidationError("--only and --shard select patches, so add --variants")
    }
  }

  func run() throws {
    var verifier = Verifier(selecting: design, patches, scenarios, seeds)
    verifier.variants = variants
    try verifier.verifyStepRules(unit.week(), unit.announceSeed())
  }
}

struct DiagramsCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "diagrams",
    abstract: "Check that the diagrams of the handouts' common mistakes still match the mutants' runs.")

  @OptionGroup var unit: UnitOptions
  @OptionGroup var patches: PatchOptions
  @OptionGroup var seeds: SeedCountOption
  @Flag(help: "Draw those that are missing or out of date.") var write: Bool = false

  func run() throws {
    try Verifier(selecting: patches, seeds).verifyPictures(
      unit.swiftWeek(), unit.announceSeed(), write: write)
  }
}

struct SignaturesCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "signatures",
    abstract: "Check that every mutant has a failure signature, which lab diagnose needs.")

  @OptionGroup var unit: UnitOptions
  @OptionGroup var patches: PatchOptions
  @Flag(help: "Record those that are missing or out of date.") var write: Bool = false

  func run() throws {
    try Verifier(selecting: patches).verifySignatures(unit.swiftWeek(), unit.announceSeed(), write: write)
  }
}
