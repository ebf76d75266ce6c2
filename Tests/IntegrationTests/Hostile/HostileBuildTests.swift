import Builds
import Foundation
import Grader
import Languages
import Platform
import Testing
import Weeks

/// Code that does its worst while it is built.
@Suite(.needsSandbox)
struct HostileBuildTests {
  /// Builds week 1's starter with one more file, within few seconds and little memory, and returns why that failed.
  private func errors(with source: String, processorSeconds: Int) throws -> [String] {
    let suite = Suites.week1
    let bench = try GradingBench.shared(for: suite, isSandboxed: true)
    try bench.prepare()
    return try bench.withCourse(of: ["Sources/Raft/Hostile.swift": Data(source.utf8)]) { course in
      var build = SandboxedBuild(suite, in: course, .debug)
      build.processorSeconds = processorSeconds
      build.residentBytes = 1_200 << 20
      let failure = #expect(throws: BuildFailure.self) { try build.run() }
      return failure?.errors.map(\.english) ?? []
    }
  }

  /// A type that is twice the one before, forty times over.
  @Test func `A compile that takes for ever is ended after its processor time`() throws {
    let types = (1...40).map { "typealias T\($0) = (T\($0 - 1), T\($0 - 1))\n" }.joined()
    let errors = try errors(
      with: "typealias T0 = (Int, Int)\n\(types)public func size() -> Int { MemoryLayout<T40>.size }\n",
      processorSeconds: 4)
    #expect(errors.first?.starts(with: /the compiler had not finished after [5-9] s/) == true, "\(errors)")
  }

  /// Numbers without a type of their own, of which each has to be found.
  @Test func `A compile that takes more and more memory is ended when it has too much`() throws {
    let row = "[" + (0..<400).map(String.init).joined(separator: ",") + "]"
    let rows = Array(repeating: row, count: 600).joined(separator: ",")
    let errors = try errors(with: "public let numbers: [[Int]] = [\(rows)]\n", processorSeconds: 12)
    #expect(errors.first?.hasSuffix("MiB of memory") == true, "\(errors)")
  }
}
