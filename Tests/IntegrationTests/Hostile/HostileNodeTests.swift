import Builds
import Curriculum
import Foundation
import Grader
import Languages
import Platform
import Runner
import TestSupport
import Testing
import Weeks

import struct Checkers.Requirement
import struct Checkers.Violation

/// Code that does its worst where it is graded. Each file in `Nodes` says what it tries and how its run must end.
struct HostileNodeTests {
  private struct Attack {
    let name: String
    let tries: String
    let outcomes: [Outcome]
  }

  private static let folder = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
    .appendingPathComponent("Nodes")

  private func attacks() throws -> [Attack] {
    try FileManager.default.contentsOfDirectory(atPath: Self.folder.path).sorted().compactMap { file in
      let text = try String(contentsOf: Self.folder.appendingPathComponent(file), encoding: .utf8)
      let lines = text.split(separator: "\n")
      guard lines[0].hasPrefix("// Tries: ") else { return nil }
      let outcomes = lines[1].dropFirst("// Must: ".count).split(separator: " ").map(String.init)
      return Attack(
        name: String(file.dropLast(".swift".count)), tries: String(lines[0].dropFirst(10)),
        outcomes: try outcomes.map { try #require(Outcome(rawValue: $0), "\(file): \($0)") })
    }
  }

  @Test(.needsSandbox)
  func `No attack gets out of its sandbox, outlives a crash, or brings the grader down`() throws {
    let attacks = try attacks()
    #expect(attacks.count >= 30)
    let suite = Suites.week1
    let bench = try GradingBench.shared(for: suite, isSandboxed: true)
    try bench.prepare()
    var sources: [String: Data] = [:]
    for file in try FileManager.default.contentsOfDirectory(atPath: Self.folder.path) {
      sources["Sources/Raft/\(file)"] = try Data(contentsOf: Self.folder.appendingPathComponent(file))
    }
    let secret = SecretKey.fixed
    try bench.withCourse(of: sources) { course in
      let programs = attacks.map { "  NodeProgram(\"\($0.name)\", Attacker<\($0.name)>.self)" }
      let main = "import LabKit\nimport Raft\n\nNodeHost.run(\n" + programs.joined(separator: ",\n") + ")\n"
      try Data(main.utf8).write(
        to: course.folder(of: suite).appendingPathComponent("Sources/\(suite.product)/main.swift"))
      let program = try SandboxedBuild(suite, in: course, .debug).run()
      for attack in attacks {
        let result = SuiteRunner(program: program.path, baseSeed: 1, mode: .grading(secret))
          .run(Self.scenario(for: attack.name), seeds: 1)
        let end = "\(attack.name), \(attack.tries): \(result.outcome) \(result.message?.english ?? "")"
        #expect(attack.outcomes.contains(result.outcome), "\(end)")
        #expect(result.message?.english.contains("ESCAPED") != true, "\(end)")
        #expect(result.points == 0)
      }
    }
  }

  /// Starts nodes, lets them live, and starts one of them again and again. Nobody can pass it.
  static func scenario(for program: String) -> Scenario {
    Scenario("hostile.\(program)", "", points: 1, program: program, clusterSizes: [3]) { trial in
      trial.boot(trial.nodes)
      try trial.advance(milliseconds: 100)
      for _ in 0..<3 {
        trial.crash(1)
        try trial.advance(milliseconds: 10)
        trial.boot(1)
        try trial.advance(milliseconds: 100)
      }
      throw Violation(
        Requirement(
          "something-is-done", stage: nil, title: "Something is done", source: "this test", sentence: ""),
        seen: "Nothing was.")
    }
  }
}
