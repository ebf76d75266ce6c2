import Builds
import CourseFolder
import Curriculum
import Foundation
import LabKit
import Languages
import Runner
import TerminalOutput

extension Verifier {
  private enum Fate: Sendable {
    case doesNotCompile
    case caught(by: String)
    case survived
  }

  /// Most mutants fail within so many seeds, which do not justify an optimised build.
  private static let previewSeeds: Int = 3

  /// Runs `count` random mutations that compile, an equal share from each design. Fails if one survives that is not listed as harmless.
  package func verifyGeneratedMutants(_ suite: Suite, _ base: UInt64, count: Int) throws {
    let designs = try designs(of: suite).prefix(count)
    let unexplained = try designs.enumerated().map { index, design in
      try unexplainedMutations(
        of: design, suite, base, count: (count + designs.count - 1 - index) / designs.count)
    }
    if unexplained.contains(where: { $0 > 0 }) { throw VerificationFailure() }
  }

  private func unexplainedMutations(of design: Design, _ suite: Suite, _ base: UInt64, count: Int) throws
    -> Int
  {
    let list = design.mutantFolder.appendingPathComponent("harmless.tsv")
    let harmless = try HarmlessMutations(file: list)
    let builder = try MutantBuilder(
      suite, in: CourseProgram(design: design).course(of: suite), isSandboxed: false)
    let sources = builder.sources.compactMapValues(SourceText.lines)
    var stream = RandomStream(seed: base)
    var remaining = stream.shuffled(try builder.mutations())[...]
    Screen.note("drawing \(count) of \(remaining.count) possible mutations of the design \(design.name)")
    Screen.note("Each row has the line number, the file, the change, the line, and what caught it.")
    var (caught, excused, unexplained) = (0, 0, 0)
    while caught + excused + unexplained < count, !remaining.isEmpty {
      let batch = Array(remaining.prefix(count - caught - excused - unexplained))
      remaining = remaining.dropFirst(batch.count)
      try run(batch, of: sources, design, suite, base) { mutation, fate in
        let name = "\(mutation.index + 1)\t\(mutation.key)"
        switch (fate, harmless.reason(for: mutation)) {
        case (.doesNotCompile, _): break
        case (.caught(let scenario), _):
          caught += 1
          Screen.say("✔ \(name)\t\(scenario)")
        case (.survived, let reason?):
          excused += 1
          Screen.say("= \(name)\t\(reason)")
        case (.survived, nil):
          unexplained += 1
          Screen.say("✘ \(name)")
        }
      }
    }
    Screen.say(
      "\n\(caught) caught, \(excused) harmless, \(unexplained) unexplained in the design \(design.name)")
    guard unexplained > 0 else { return 0 }
    Screen.say(
      "For each ✘, strengthen the suite. If the change is harmless, copy its columns after the line number into \(list.path), and add a tab and the reason."
    )
    return unexplained
  }

  private func run(
    _ mutations: [Mutation], of sources: [String: [String]], _ design: Design, _ suite: Suite, _ base: UInt64,
    report: (Mutation, Fate) -> Void
  ) throws {
    let folder = FileManager.default.temporaryDirectory.appendingPathComponent("lab-mutants-\(UUID())")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: folder) }
    let files = mutations.indices.map { folder.appendingPathComponent("\($0).patch") }
    for (mutation, file) in zip(mutations, files) {
      try Data(mutation.patch(of: sources[mutation.path, default: []]).utf8).write(to: file)
    }
    let programs = files.map { CourseProgram(design: design, patch: $0) }
    let mutationOf = Dictionary(uniqueKeysWithValues: zip(programs, mutations))
    let stagesOf = try stagesByFile(of: design, suite)
    try PatchBench.forEach(programs, of: suite) { program, course in
      let ids = mutationOf[program].flatMap { stagesOf[$0.path] }
      let scenarios = suite.stages.filter { ids?.contains($0.id) ?? true }.flatMap(\.scenarios)
      return try fate(in: course, scenarios, suite, base)
    } tell: { program, fate in
      if let mutation = mutationOf[program] { report(mutation, fate) }
    }
  }

  /// The stages that use each file, judging by the written mutants that change it. Other files get all stages.
  private func stagesByFile(of design: Design, _ suite: Suite) throws -> [String: Set<String>] {
    try design.mutants.compactMap(\.patch).reduce(into: [:]) { stages, file in
      let patch = try UnifiedPatch(file: file)
      for path in patch.paths { stages[path, default: []].formUnion(patch.stages ?? suite.stages.map(\.id)) }
    }
  }

  private func fate(in course: Course, _ scenarios: [Scenario], _ suite: Suite, _ base: UInt64) throws -> Fate
  {
    let unoptimised: String
    do { unoptimised = try WeekBuild(suite, in: course).build() } catch is BuildFailure {
      return .doesNotCompile
    }
    var preview = self
    preview.seeds = Self.previewSeeds
    let found =
      try preview.firstCatch(
        scenarios.filter(\.isShrunk), of: suite, SuiteRunner(program: unoptimised, baseSeed: base))
      ?? firstCatch(
        scenarios, of: suite,
        WeekBuild(suite, in: course, .release).runner(seed: base))
    return found.map { .caught(by: $0.result.scenario.id) } ?? .survived
  }
}
