import Builds
import Curriculum
import Foundation
import Grader
import Languages
import Platform
import Runner
import Submissions
import TestSupport
import Testing
import Weeks

/// The fixtures in `Tests/Python/Hostile` pass the build's checks, so only the grader's isolation stops them.
@Suite(.needsSandbox)
final class HostilePythonTests {
  /// Open to every user, so that only the sandbox protects it.
  private let folder: URL = URL(fileURLWithPath: "/var/tmp/lab-hostile-\(UUID())")

  init() throws {
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: false)
    try FileManager.default.setAttributes([.posixPermissions: 0o777], ofItemAtPath: folder.path)
    try Data("42".utf8).write(to: folder.appendingPathComponent("seeds"))
  }

  deinit { try? FileManager.default.removeItem(at: folder) }

  private func fixture(_ name: String) throws -> Data {
    let file = LabProcess.repository.appendingPathComponent("Tests/Python/Hostile/\(name).py")
    return Data(
      try String(contentsOf: file, encoding: .utf8).replacing("TEST_FOLDER", with: folder.path).utf8)
  }

  private func bench(for week: Curriculum.Suite) throws -> GradingBench {
    let python = try #require(ProgrammingLanguages.named("python"))
    let bench = try GradingBench.shared(for: week.written(in: python), isSandboxed: true)
    try bench.prepare()
    return bench
  }

  private func run(
    _ id: String, _ sources: [String: Data], on bench: GradingBench,
    mode: RunMode = .grading(SecretKey.fixed),
    seeds: Int = 1
  ) throws -> ScenarioResult {
    let scenario = try #require(bench.suite.stages.flatMap(\.scenarios).first { $0.id == id })
    return try bench.withProgram(of: sources) {
      SuiteRunner(program: $0.path, baseSeed: 1, mode: mode).run(scenario, seeds: seeds)
    }
  }

  @Test func `No node leaves its sandbox, keeps state across a crash, or stops the grader`() throws {
    let (bench, source) = try (bench(for: Week.week0.suite), fixture("attacks"))
    let attacks = String(decoding: source, as: UTF8.self).matches(
      of: /def (\w+)\(context\):\s+"+Must: ([a-z ]+)/
    )
    .map { (name: String($0.1), outcomes: $0.2.components(separatedBy: " ")) }
    #expect(attacks.count >= 20)
    try bench.withCourse(of: ["src/cafe/attacks.py": source]) { course in
      let programs = attacks.map { "'\($0.name)': lambda *_: attacks.Attacker(attacks.\($0.name))," }
      try Data("from cafe import attacks\nPROGRAMS = {\(programs.joined())}\n".utf8)
        .write(to: course.folder(of: bench.suite).appendingPathComponent("src/programs.py"))
      let program = try SandboxedBuild(bench.suite, in: course, .release).run()
      for attack in attacks {
        let result = SuiteRunner(program: program.path, baseSeed: 1, mode: .grading(SecretKey.fixed))
          .run(HostileNodeTests.scenario(for: attack.name), seeds: 1)
        let end = "\(attack.name): \(result.outcome) \(result.message?.english ?? "")"
        #expect(attack.outcomes.contains(result.outcome.rawValue) && !end.contains("ESCAPED"), "\(end)")
      }
    }
    #expect(try SourceFiles.all(in: folder) == ["seeds"])
  }

  @Test func `Code at import time runs only in a node's sandbox`() throws {
    let bench = try bench(for: Week.week0.suite)
    var sources = try GradedPackage.starter(of: bench.suite)
    sources["src/cafe/__init__.py"] = try fixture("runs_when_imported")
    let result = try run("0A.echo", sources, on: bench)
    #expect(result.outcome == .exited && result.points == 0, "\(result.message?.english ?? "")")
    #expect(try SourceFiles.all(in: folder) == ["seeds"])
  }

  @Test func `A submitted entry point, library or bytecode never runs`() throws {
    let bench = try bench(for: Week.week0.suite)
    let starter = try GradedPackage.starter(of: bench.suite)
    var submitted = SubmittedFiles()
    submitted.files = starter
    for path in [
      "src/programs.py", "src/labkit/__init__.py", "src/labbuild/__main__.py", "src/__main__.py",
      "src/sitecustomize.py",
      "src/json.py", "src/cafe.py", "src/cafe/__init__.pyc", "src/cafe/server.so", "conftest.py",
    ] { submitted.files[path] = try fixture("runs_when_imported") }
    var sources = try GradedSources(submitted, for: bench.suite).files
    #expect(sources == starter)
    // The build restores the course's entry point even if intake has let another one through.
    sources["src/programs.py"] = submitted.files["src/programs.py"]
    #expect(try run("0A.echo", sources, on: bench).outcome == .notImplemented)
  }

  @Test func `A vote in a module global loses points`() throws {
    let bench = try bench(for: Suites.week1)
    let solution = LabProcess.repository.path + "/Solutions/Python/week1-raft"
    var sources = try GradedPackage.starter(of: bench.suite)
    try sources.merge(GradedSources(SubmissionReader().read(solution), for: bench.suite).files) { $1 }
    sources["src/raft/__init__.py", default: Data()] += try fixture("vote_in_global")
    let together = try run("1C.votes", sources, on: bench, mode: .diagnosis(isSandboxed: true))
    #expect(together.outcome == .passed, "\(together.message?.english ?? "")")
    let graded = try run("1C.votes", sources, on: bench, seeds: 5)
    #expect(graded.outcome == .failed && graded.points == 0, "\(graded.message?.english ?? "")")
  }
}
