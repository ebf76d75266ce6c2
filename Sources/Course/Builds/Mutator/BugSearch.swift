import Checkers
import Curriculum
import Foundation
import LabKit
import Languages
import Platform
import Runner

/// A change to correct code, with a run that fails because of it.
package struct PlantedBug {
  /// The change.
  package let mutation: Mutation
  /// The function that it is in, if any.
  package let function: String?
  /// It passes without the change.
  package let run: StageSample.Run
  /// The rules that it was seen to break, that of `run` first.
  package let requirements: [Requirement]
}

/// Tries random changes to a student's code until a stage catches one, and prefers those that teach something.
package struct BugSearch {
  private struct Candidate {
    let mutation: Mutation
    let function: CodeMap.Function
    var weight: Int
  }

  /// How many changes have been built.
  package private(set) var tries: Int = 0
  private let builder: MutantBuilder
  private let sample: StageSample
  private var candidates: [Candidate]
  private var stream: RandomStream

  /// Prepares a search among `mutations` of the builder's code.
  package init(_ mutations: [Mutation], with builder: MutantBuilder, on sample: StageSample, seed: UInt64) {
    (self.builder, self.sample, stream) = (builder, sample, RandomStream(seed: seed))
    let map = CodeMap(builder.sources, layout: builder.suite.language.layout)
    let (distances, earlier) = (map.distances(from: sample.sites), map.distances(from: sample.earlierSites))
    let files = Set(distances.filter { $0.value == 0 }.keys.map(\.path))
    let programs = sample.runs.map { $0.scenario.program.lowercased() }
    candidates = mutations.map { mutation in
      let function = map.function(at: mutation.index, of: mutation.path)
      // Without effects to go by, a file is often named after the program that tests it.
      let isNear =
        files.contains(mutation.path) || programs.contains(where: mutation.path.lowercased().contains)
      var place = distances[function].map { 120 >> $0 } ?? (isNear ? 30 : 1)
      // What earlier stages use as directly is their subject. But they may persist without ever needing it.
      if let before = earlier[function], before <= distances[function] ?? .max, !Self.isAboutDisk(mutation) {
        place = max(1, place / 6)
      }
      return Candidate(mutation: mutation, function: function, weight: 8 * place * Self.weight(of: mutation))
    }
  }

  private static func isAboutDisk(_ mutation: Mutation) -> Bool {
    mutation.original.contains { line in
      ["persist", "save", "disk"].contains(where: line.lowercased().contains)
    }
  }

  /// How much a kind of change tends to teach, and how often it does harm.
  private static func weight(of mutation: Mutation) -> Int {
    switch mutation.kind {
    case .drop: isAboutDisk(mutation) ? 6 : 4
    // Other effects can mostly be in any order.
    case .swap: isAboutDisk(mutation) ? 4 : 1
    case .shift: 5
    // It often breaks everything.
    case .negate: 2
    }
  }

  /// The next bug with the runner of its program, which is then in the builder's folder; nil if `tries` reaches `limit` first.
  ///
  /// A change that breaks an earlier stage is taken only if `triesAfterBroadBug` more find nothing better. One that breaks
  /// every scenario gets a fifth of those.
  package mutating func next(
    upTo limit: Int, triesAfterBroadBug: Int = 10, among isEligible: (Mutation) -> Bool = { _ in true },
    accepting accepts: (PlantedBug) -> Bool = { _ in true }
  ) throws -> (bug: PlantedBug, runner: SuiteRunner)? {
    var broad: (bug: PlantedBug, damage: StageSample.Damage)?
    var limit = limit
    while tries < limit, let candidate = draw(among: isEligible) {
      tries += 1
      Interrupt.stopHereIfPending()
      let runner: SuiteRunner
      do { runner = try builder.runner(with: candidate.mutation) } catch is BuildFailure { continue }
      guard let verdict = sample.verdict(of: runner) else {
        // The stage may not use this function at all.
        lowerWeights(in: candidate.function)
        continue
      }
      let bugs = verdict.failures.map { failure in
        PlantedBug(
          mutation: candidate.mutation, function: candidate.function.name, run: failure.run,
          requirements: [failure.requirement] + verdict.failures.map(\.requirement))
      }
      guard let bug = bugs.first(where: accepts) else { continue }
      guard verdict.damage > .someScenarios else { return (chosen(bug), runner) }
      if verdict.damage == .earlierStage { lowerWeights(in: candidate.function) }
      guard broad.map({ verdict.damage < $0.damage }) ?? true else { continue }
      broad = (bug, verdict.damage)
      limit = min(
        limit, tries + (verdict.damage == .earlierStage ? triesAfterBroadBug : triesAfterBroadBug / 5))
      if tries >= limit { return (chosen(bug), runner) }
    }
    return try broad.map { (chosen($0.bug), try builder.runner(with: $0.bug.mutation)) }
  }

  /// Later bugs are in other lines, and rarely in the same function.
  private mutating func chosen(_ bug: PlantedBug) -> PlantedBug {
    candidates.removeAll { $0.mutation.overlaps(bug.mutation) }
    lowerWeights(in: CodeMap.Function(path: bug.mutation.path, name: bug.function))
    return bug
  }

  private mutating func lowerWeights(in function: CodeMap.Function) {
    for index in candidates.indices where candidates[index].function == function {
      candidates[index].weight = max(1, candidates[index].weight / 2)
    }
  }

  private mutating func draw(among isEligible: (Mutation) -> Bool) -> Candidate? {
    let eligible = candidates.indices.filter { isEligible(candidates[$0].mutation) }
    guard !eligible.isEmpty else { return nil }
    var rest = stream.next(in: 1...eligible.reduce(0) { $0 + candidates[$1].weight })
    let index = eligible.first { index in
      rest -= candidates[index].weight
      return rest <= 0
    }
    return index.map { candidates.remove(at: $0) }
  }
}
