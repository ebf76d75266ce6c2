import Builds
import Curriculum
import Foundation
import Grader
import Languages
import Platform
import Submissions
import TestSupport
import Testing
import Weeks

/// Submissions that do their worst by what is handed in. Each folder's `HOSTILE.txt` says what it tries, and what must
/// become of it.
@Suite(.needsSandbox)
struct HostileSubmissionTests {
  /// Made by whatever runs that must not.
  private static let canary = "/var/tmp/lab-hostile-ran"

  private static let folder = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
    .appendingPathComponent("Submissions")

  private static let names =
    (try? FileManager.default.contentsOfDirectory(atPath: folder.path).sorted()) ?? []

  @Test func `There are so many of them`() { #expect(Self.names.count >= 12) }

  @Test(arguments: names)
  func `What is handed in beside the module's own Swift files does nothing`(name: String) throws {
    // Most of them have the starter's sources, so with the cache their builds would not run.
    unsetenv("LAB_PROGRAM_CACHE")
    let suite = Suites.week1
    let submission = Self.folder.appendingPathComponent(name)
    let lines = try String(contentsOf: submission.appendingPathComponent("HOSTILE.txt"), encoding: .utf8)
      .split(separator: "\n")
    let must = try #require(lines.last { $0.hasPrefix("Must: ") }).dropFirst("Must: ".count)
    let end: String
    do {
      // What it lacks of the module is the starter's.
      var sources = try Self.starter(of: suite)
      try sources.merge(GradedSources(SubmissionReader().read(submission.path), for: suite).files) { $1 }
      let bench = try GradingBench.shared(for: suite, isSandboxed: true)
      try bench.prepare()
      end = try bench.withCourse(of: sources) { course in
        do {
          _ = try SandboxedBuild(suite, in: course, .debug).run()
          return "builds"
        } catch let failure as BuildFailure {
          return "does not build: \(failure.errors.map(\.english).joined(separator: "\n"))"
        }
      }
    } catch let refusal as SubmissionRefusal {
      end = "is refused: \(refusal)"
    }
    let (beginning, reason) =
      must.firstIndex(of: ":").map { (must[..<$0], must[$0...].dropFirst(2)) } ?? (must, "")
    #expect(end.hasPrefix(beginning) && (reason.isEmpty || end.contains(reason)), "\(name): \(end)")
    #expect(!FileManager.default.fileExists(atPath: Self.canary), "\(name) has run something")
  }

  private static func starter(of suite: Suite) throws -> [String: Data] {
    let folder = LabProcess.repository.appendingPathComponent("Labs/\(suite.folder)")
    let paths = try SourceFiles.all(in: folder).filter { $0.hasPrefix("Sources/\(suite.modules[0])/") }
    return try Dictionary(
      uniqueKeysWithValues: paths.map { ($0, try Data(contentsOf: folder.appendingPathComponent($0))) })
  }
}
