import Checkers
import Diagnosis
import Foundation
import LabKit
import Languages
import Platform
import Runner
import Testing

/// All that a student's program answered in a failing run. The scenario and its checkers can run on it without the program.
package struct StoredTrace: Codable {
  /// The scenario no longer does what it did when the trace was recorded.
  struct Outdated: Error, CustomStringConvertible {
    let description: String =
      "The stored trace does not fit. Delete it, and run: LAB_WRITE_SCREENS=1 Tests/run --filter StudentCaseTests"
  }

  /// One call of `SimulatedWorld.run`.
  private struct Step: Codable {
    struct End: Codable {
      let reason: UInt8
      let now: Int
      let calls: Int
      let hit: Data?
    }

    /// A digest of the commands and the time limit.
    let request: UInt64
    var batches: [Data] = []
    /// Nil if a checker ended the run during this step.
    var end: End?
  }

  /// Records a live world's steps, or plays recorded ones if there is no live world.
  private final class Tape: SimulatedWorld {
    let live: (any SimulatedWorld)?
    var steps: ArraySlice<Step>

    init(live: (any SimulatedWorld)?, steps: [Step]) { (self.live, self.steps) = (live, steps[...]) }

    func run(
      _ commands: [WorldCommand], until time: Int, stopsOnReply: Bool, stepMicroseconds: Int,
      consume: ([UInt8]) throws -> Void
    ) throws -> Advance {
      let request = Mixing.combine(stableHash(Data(commands.flatMap(\.wireBytes))), UInt64(time))
      guard let live else { return try play(request, consume) }
      var step = Step(request: request)
      defer { steps.append(step) }
      let end = try live.run(
        commands, until: time, stopsOnReply: stopsOnReply, stepMicroseconds: stepMicroseconds
      ) { batch in
        step.batches.append(Data(batch))
        try consume(batch)
      }
      step.end = Step.End(
        reason: end.reason.rawValue, now: end.nowMicroseconds, calls: end.calls,
        hit: end.hit.map { Data($0.wireBytes) })
      return end
    }

    private func play(_ request: UInt64, _ consume: ([UInt8]) throws -> Void) throws -> Advance {
      guard let step = steps.popFirst(), step.request == request else { throw Outdated() }
      for batch in step.batches { try consume(Array(batch)) }
      guard let end = step.end, let reason = AdvanceEnd(rawValue: end.reason) else { throw Outdated() }
      return Advance(
        reason: reason, nowMicroseconds: end.now, calls: end.calls,
        hit: try end.hit.map { try WatchHit(wireBytes: Array($0)) })
    }
  }

  private let steps: [Step]
  private let inspection: Inspection?
  /// The results of the experiments that its screen needs.
  private var preventing: [Intervention] = []
  private var notPreventing: [Intervention] = []

  /// Records a case from its built program, and keeps the inspection and the experiments of the same run with it.
  package init(of failure: StudentCase, program: String, run: SuiteRunner.SeedResult, _ live: Experiments)
    throws
  {
    let process = try HostedProcess(
      program: program, runtime: ProgrammingLanguages.of(program: program), scrutiny: .recording)
    let tape = Tape(live: try TogetherWorld(process, Self.configuration(of: failure)), steps: [])
    _ = try Self.run(failure, in: tape)
    (steps, inspection) = (Array(tape.steps), run.inspection)
    var tried: [Intervention] = []
    let recording = Experiments { intervention in
      tried.append(intervention)
      return live.prevents(intervention)
    }
    _ = try failure.story(of: run, recording)
    (preventing, notPreventing) = (tried.filter(live.prevents), tried.filter { !live.prevents($0) })
  }

  /// The experiments with their recorded results.
  package var experiments: Experiments {
    Experiments { intervention in
      if !(preventing + notPreventing).contains(intervention) { Issue.record(Outdated()) }
      return preventing.contains(intervention)
    }
  }

  /// Reads a compressed file.
  package init(contentsOf file: URL) throws {
    self = try JSONDecoder().decode(Self.self, from: Data(Tool.output(of: ["gzip", "-dc", file.path]).utf8))
  }

  /// Writes a compressed file, whose name must end in `.gz`.
  package func write(to file: URL) throws {
    try JSONEncoder(texts: .templates).encode(self).write(to: file.deletingPathExtension())
    try Tool.output(of: ["gzip", "-9", "--force", "--no-name", file.deletingPathExtension().path])
  }

  /// Runs the case's scenario on this trace.
  package func replay(_ failure: StudentCase) throws -> SuiteRunner.SeedResult {
    var result = try Self.run(failure, in: Tape(live: nil, steps: steps))
    result.inspection = inspection
    return result
  }

  private static func configuration(of failure: StudentCase) throws -> WorldConfiguration {
    try SuiteRunner.configuration(failure.scenario(), seed: failure.seed, alterations: failure.alterations())
  }

  private static func run(_ failure: StudentCase, in world: Tape) throws -> SuiteRunner.SeedResult {
    let trial = try Trial(
      world: world, configuration: configuration(of: failure), recording: .traceWithSources,
      alterations: failure.alterations())
    do { try failure.scenario().run(trial) } catch let violation as Violation {
      return SuiteRunner.SeedResult(.failed, violation.text, violation, of: trial)
    }
    return SuiteRunner.SeedResult(.passed, nil, nil, of: trial)
  }
}
