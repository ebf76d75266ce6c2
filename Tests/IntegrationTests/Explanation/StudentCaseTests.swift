import Builds
import CourseFolder
import Curriculum
import Diagnosis
import Foundation
import Languages
import Platform
import Runner
import Shrinking
import StudentCommands
import TestSupport
import Testing

/// Runs the programs behind the stored traces. `LAB_WRITE_SCREENS=1` records a trace, and shrinks a run, whose file is
/// missing.
@Suite("Screens that must show the cause", .serialized, .courseFolder)
struct StudentCaseTests {
  private func course(of program: StudentProgram) throws -> StudentCourse {
    let suite = try program.suite()
    let student = try program.changesReference ? StudentCourse(of: suite) : StudentCourse.starter(of: suite)
    let folder = student.course.folder(of: suite)
    if !program.changesReference {
      let path = suite.language.layout.sourceFolder
      let sources = folder.appendingPathComponent(path)
      try FileManager.default.removeItem(at: sources)
      try FileManager.default.copySources(at: program.solution().appendingPathComponent(path), to: sources)
      try Tool.output(of: ["chmod", "-R", "u+w", sources.path])
    }
    for (path, data) in try program.changedFiles() { try data.write(to: folder.appendingPathComponent(path)) }
    return student
  }

  @discardableResult
  private func expectScreen(of failure: StudentCase, in student: StudentCourse) throws -> (
    NearestPass, SuiteRunner.SeedResult
  ) {
    let (scenario, seed) = (try failure.scenario(), failure.seed)
    let runner = SuiteRunner(
      program: try student.build(scenario.isShrunk ? .debug : .release), baseSeed: seed)
    if StudentCase.rewritesFiles, !FileManager.default.fileExists(atPath: failure.file("json").path) {
      let shrunk = Shrinker(runner, scenario, seed: seed, effort: scenario.isShrunk ? .standard : .none)
        .shrink()
      try JSONEncoder().encode(shrunk?.alterations ?? .none).write(to: failure.file("json"))
    }
    let alterations = try failure.alterations()
    let replayed = runner.replay(scenario, seed: seed, recorded: failure.outcome, alterations: alterations)
    let run = runner.inspected(replayed, of: scenario, seed: seed, alterations: alterations)
    let experiments = Experiments(on: run, of: scenario, seed: seed, alterations, runner: runner)
    if StudentCase.rewritesFiles, failure.hasStoredTrace {
      try StoredTrace(of: failure, program: runner.program, run: run, experiments)
        .write(to: failure.file("trace.gz"))
    }
    try failure.expectScreen(of: run, experiments)
    return (NearestPass(runner, scenario, seed: seed, alterations), run)
  }

  @Test func `Figure 8 quotes section 5.4.2, and shows the commit and all logs`() throws {
    let failure = StudentCase.all[0]
    try expectScreen(of: failure, in: course(of: failure.program))
  }

  /// `StoredScreenTests` checks the other cases' screens without a build.
  private static let liveCases = StudentCase.all.dropFirst().filter {
    !FileManager.default.fileExists(atPath: $0.file("trace.gz").path)
      || ["week2-empty-replica", "week1-deposed-leader-no-timer"].contains($0.name)
  }

  /// The payload case has a million events.
  @Test(
    arguments: Sweep.cases(Array(liveCases), unit: \.program.week) { $0.name != "week2-sends-everything" })
  func `The screen shows the cause`(failure: StudentCase) throws {
    let (comparison, run) = try expectScreen(of: failure, in: course(of: failure.program))
    guard failure.name == "week2-empty-replica" else { return }
    // The partitions of the final check are no faults, so `--compare` cannot blame them.
    let removed = try #require(
      comparison.find(run)?.alterations.leftOut.subtracting(comparison.alterations.leftOut).first)
    let firstProbe = try #require(run.steps.firstIndex(of: .fixed))
    #expect(!run.probeMicroseconds.isEmpty && removed < firstProbe)
  }

  @Test func `A comparison ends with the fields that differ`() throws {
    let student = try course(of: StudentProgram("week1/etcd/read-before-no-op-commits"))
    let folder = student.course.folder(of: student.suite)
    _ = try LabProcess.run("test", "1E.fresh", "--seed", "6", in: folder)
    let output = try LabProcess.run("replay", "--compare", in: folder).output
    #expect(
      output.contains(
        /Where n\d differs.*\n +machine.store.values\[k0\]: \S+ +│ machine.store.values\[k0\]: \d/),
      "\(output)")
  }

  @Test func `A shorter failure is explained in place of a long first one`() throws {
    let student = try course(of: StudentProgram("week1/etcd/probe-never-unpaused"))
    let output = try LabProcess.run(
      "test", "1B.leaders", "1B.rejoin", "--seed", "77", "--seeds", "1", "--shrink-for", "1s",
      in: student.course.folder(of: student.suite)
    ).output
    #expect(output.contains("✘ 1B.leaders") && output.contains("Next: lab replay 2 "), "\(output)")
    #expect(output.matches(of: /(1B\.\w+) failed:/).map(\.1) == ["1B.rejoin"])
  }

  @Test(arguments: ["match-starts-at-one", "class-attribute-through-alias"])
  func `A recorded failure repeats, and passes once it is fixed`(name: String) throws {
    let program = StudentProgram("week1/python/" + name)
    let student = try course(of: program)
    let folder = student.course.folder(of: student.suite)
    #expect(try LabProcess.run("test", "1A.idle", "--seed", "1", "--seeds", "3", in: folder).status == 1)
    #expect(try LabProcess.run("replay", in: folder).output.contains("still fails"))
    let correct = try program.solution().appendingPathComponent("src/raft/node.py")
    try Data(contentsOf: correct).write(to: folder.appendingPathComponent("src/raft/node.py"))
    let fixed = try LabProcess.run("replay", in: folder)
    #expect(fixed.status == 0 && fixed.output.contains("passes now"), "\(fixed.output)")
  }

  @Test func `A module beside the package is to be moved into it`() throws {
    let student = try course(of: .misplacedModule)
    let output = try LabProcess.run("test", "1A.idle", in: student.course.folder(of: student.suite)).output
    #expect(output.contains("move src/counting.py into src/raft/"), "\(output)")
  }

  @Test(Sweep.only(in: "week1")) func `An endless loop is recorded, and is not shrunk`()
    throws
  {
    let student = try course(of: .endlessLoop)
    let runner = SuiteRunner(program: try student.build(), baseSeed: 0x77)
    let result = runner.run(try student.scenario("1B.agree"), seeds: 1)
    let explanation = withAbortUnblocked {
      Explanation(result, runner: runner, effort: Shrinker.Effort(events: 100_000), lines: .latest)
    }
    #expect(explanation?.run.inspection?.lastLines?.end == .truncated)
    // On a fast processor, the loop reaches the limit of effects before the limit of time.
    #expect(result.outcome == .crashed || explanation?.shrunk == nil)
    #expect(explanation?.run.message?.english.contains(/src\/raft\/\w+.py:\d+/) == true)
  }

  @Test(Sweep.only(in: "week2")) func `A slow ring is named, with its line`() throws {
    let student = try course(of: .slowRing)
    let runner = SuiteRunner(program: try student.build(), baseSeed: 0x41b7_6a3c_76bb_166e)
    let result = runner.run(try student.scenario("2B.join"), seeds: 1)
    try #require(result.outcome == .hung)
    // How far it gets depends on the processor, so there is no snapshot.
    let explanation = withAbortUnblocked { Explanation(result, runner: runner, effort: .none) }
    let message = try #require(explanation?.run.message?.english)
    #expect(message.contains(/It was running:\n.*Ring\.swift:\d+/), "\(message)")
  }
}
