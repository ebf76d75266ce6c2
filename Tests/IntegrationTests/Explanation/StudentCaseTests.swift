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
import Weeks

/// Runs the programs behind the stored traces. `LAB_WRITE_SCREENS=1` records a trace, and shrinks a run, whose file is
/// missing.
@Suite("Screens that must show the cause", .serialized, .courseFolder)
struct StudentCaseTests {
  private static let solutions = OutsideFiles("cases/students")

  private static let mistakes = OutsideFiles("cases/800d5aa")

  private static let misleading = OutsideFiles("cases/1873d537")
  private static let learners = OutsideFiles("cases/090f2ce1")

  private func course(of name: String, in suite: Curriculum.Suite) throws -> StudentCourse {
    try course(with: Self.solutions.location().appendingPathComponent("\(name)/Sources"), in: suite)
  }

  private func course(with solution: URL, in suite: Curriculum.Suite) throws -> StudentCourse {
    let student = try StudentCourse.starter(of: suite)
    let sources = student.course.folder(of: suite).appendingPathComponent(suite.language.layout.sourceFolder)
    try FileManager.default.removeItem(at: sources)
    try FileManager.default.copySources(at: solution, to: sources)
    try Tool.output(of: ["chmod", "-R", "u+w", sources.path])
    return student
  }

  /// A mistake applies to the solution beside it, or else to the reference solution.
  private func course(of failure: StudentCase) throws -> StudentCourse {
    let suite = try failure.suite()
    guard let mistake = failure.mistake else { return try course(of: failure.name, in: suite) }
    let file = try OutsideFiles("cases/\(failure.release)").location().appendingPathComponent(mistake)
    let beside = URL(fileURLWithPath: file.deletingLastPathComponent().path.replacing("/patches", with: ""))
    let folder =
      mistake.hasPrefix("learners/")
      ? try Self.misleading.location().appendingPathComponent("students/week1-python") : beside
    let solution = ProgrammingLanguages.all.lazy.map {
      ($0, folder.appendingPathComponent($0.layout.sourceFolder))
    }
    .first { FileManager.default.fileExists(atPath: $1.path) }
    let student =
      try solution.map { try course(with: $1, in: suite.written(in: $0)) } ?? StudentCourse(of: suite)
    if mistake.hasPrefix("learners/") {
      // Some of these add a file, which a mutant's patch may not.
      try Tool.output(of: ["git", "-C", student.course.folder(of: suite).path, "apply", file.path])
    } else if file.pathExtension == "patch" {
      let folder = student.course.folder(of: suite)
      var contents: [String: Data] = [:]
      for path in try SourceFiles.all(in: folder) {
        contents[path] = try Data(contentsOf: folder.appendingPathComponent(path))
      }
      try UnifiedPatch(file: file).apply(to: &contents)
      for (path, data) in contents { try data.write(to: folder.appendingPathComponent(path)) }
    } else {
      try student.write(String(contentsOf: file, encoding: .utf8), to: "Cart.swift")
    }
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
    let student = try StudentCourse()
    try student.replace(
      ", log.term(at: held) == currentTerm else", with: " else", in: "Raft+Replication.swift")
    try expectScreen(of: StudentCase.all[0], in: student)
  }

  /// `StoredScreenTests` checks the other cases' screens without a build.
  private static let liveCases = StudentCase.all.dropFirst().filter {
    !FileManager.default.fileExists(atPath: $0.file("trace.gz").path)
      || ["week2-empty-replica", "week1-deposed-leader-no-timer"].contains($0.name)
  }

  @Test(.needs(solutions), .needs(mistakes), .needs(misleading), .needs(learners), arguments: liveCases)
  func `The screen shows the cause`(failure: StudentCase) throws {
    let (comparison, run) = try expectScreen(of: failure, in: course(of: failure))
    guard failure.name == "week2-empty-replica" else { return }
    // The partitions of the final check are no faults, so `--compare` cannot blame them.
    let removed = try #require(
      comparison.find(run)?.alterations.leftOut.subtracting(comparison.alterations.leftOut).first)
    let firstProbe = try #require(run.steps.firstIndex(of: .fixed))
    #expect(!run.probeMicroseconds.isEmpty && removed < firstProbe)
  }

  @Test(.needs(mistakes))
  func `A comparison ends with the fields that differ`() throws {
    let student = try course(
      of: #require(StudentCase.all.first { $0.name == "week1-read-before-no-op-commits" }))
    let folder = student.course.folder(of: student.suite)
    _ = try LabProcess.run("test", "1E.fresh", "--seed", "77", in: folder)
    let output = try LabProcess.run("replay", "--compare", in: folder).output
    #expect(
      output.contains(
        /Where n\d differs.*\n +machine.store.values\[k0\]: \S+ +│ machine.store.values\[k0\]: \d/),
      "\(output)")
  }

  @Test(.needs(mistakes))
  func `A shorter failure is explained in place of a long first one`() throws {
    let student = try course(of: #require(StudentCase.all.first { $0.name == "week1-probe-never-unpaused" }))
    let output = try LabProcess.run(
      "test", "1B.leaders", "1B.rejoin", "--seed", "77", "--seeds", "1", "--shrink-for", "1s",
      in: student.course.folder(of: student.suite)
    ).output
    #expect(output.contains("✘ 1B.leaders") && output.contains("Next: lab replay 2 "), "\(output)")
    #expect(output.matches(of: /(1B\.\w+) failed:/).map(\.1) == ["1B.rejoin"])
  }

  @Test(
    .needs(misleading), .needs(learners), arguments: ["match-starts-at-one", "class-attribute-through-alias"])
  func `A recorded failure repeats, and passes once it is fixed`(name: String) throws {
    let student = try course(of: #require(StudentCase.all.first { $0.name == "week1-" + name }))
    let folder = student.course.folder(of: student.suite)
    #expect(try LabProcess.run("test", "1A.idle", "--seed", "1", "--seeds", "3", in: folder).status == 1)
    #expect(try LabProcess.run("replay", in: folder).output.contains("still fails"))
    let correct = try Self.misleading.location().appendingPathComponent(
      "students/week1-python/src/raft/node.py")
    try Data(contentsOf: correct).write(to: folder.appendingPathComponent("src/raft/node.py"))
    let fixed = try LabProcess.run("replay", in: folder)
    #expect(fixed.status == 0 && fixed.output.contains("passes now"), "\(fixed.output)")
  }

  @Test(.needs(misleading), .needs(learners))
  func `A module beside the package is to be moved into it`() throws {
    var failure = try #require(StudentCase.all.first { $0.name == "week1-dict-messages" })
    failure.mistake = "learners/module-beside-package.patch"
    let student = try course(of: failure)
    let output = try LabProcess.run("test", "1A.idle", in: student.course.folder(of: student.suite)).output
    #expect(output.contains("move src/counting.py into src/raft/"), "\(output)")
  }

  @Test(.needs(misleading))
  func `An endless loop is not called slow`() throws {
    var failure = try #require(StudentCase.all.first { $0.name == "week1-shared-progress" })
    failure.mistake = "students/week1-python/patches/endless-apply-loop.patch"
    let student = try course(of: failure)
    let runner = SuiteRunner(program: try student.build(), baseSeed: 0x77)
    let result = runner.run(try student.scenario("1B.agree"), seeds: 1)
    let explanation = withAbortUnblocked { Explanation(result, runner: runner, effort: .none) }
    // The message has a measured time, so there is no snapshot.
    let message = try #require(explanation?.run.message?.english)
    #expect(message.contains("probably an endless loop") && !message.contains("slow"), "\(message)")
  }

  @Test(.needs(solutions))
  func `A slow ring is named, with its line`() throws {
    let student = try course(of: "week2-slow-ring", in: Suites.week2)
    // With its own number of points, a fast processor stays under the limit.
    try student.replace("200 * weight", with: "10_000 * weight", in: "HashRing.swift")
    let runner = SuiteRunner(program: try student.build(), baseSeed: 0x41b7_6a3c_76bb_166e)
    let result = runner.run(try student.scenario("2B.join"), seeds: 1)
    try #require(result.outcome == .hung)
    // How far it gets depends on the processor, so there is no snapshot.
    let explanation = withAbortUnblocked { Explanation(result, runner: runner, effort: .none) }
    let message = try #require(explanation?.run.message?.english)
    #expect(message.contains(/It was running:\n.*Ring\.swift:\d+/), "\(message)")
  }
}
