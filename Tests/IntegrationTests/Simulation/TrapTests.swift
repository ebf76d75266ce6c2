import Builds
import Foundation
import Glibc
import LabKit
import Languages
import Localization
import Platform
import Runner
import Testing
import Weeks

/// What a student is told of a trap, from programs that really trap.
@Suite("Traps", .serialized, .courseFolder)
struct TrapTests {
  /// A way to trap, the line of `trapping` that does it, and what is said of it, in a debug and in a release build.
  struct Trap: Sendable, CustomTestStringConvertible {
    let number: UInt8
    let code: String
    let said: String
    var testDescription: String { code }
  }

  static let traps: [Trap] = [
    Trap(number: 1, code: "print(none[Int(kind)])", said: "Fatal error: Index out of range"),
    Trap(
      number: 2, code: "print(none.first!)",
      said: "Fatal error: Unexpectedly found nil while unwrapping an Optional value"),
    Trap(
      number: 3, code: "print(Int.max - none.count + Int(kind))", said: "Fatal error: arithmetic overflow"),
    Trap(
      number: 4, code: "precondition(none.count > 3, \"the log is too short\")",
      said: "Precondition failed: the log is too short"),
    Trap(number: 5, code: "fatalError(\"cannot happen\")", said: "Fatal error: cannot happen"),
    Trap(
      number: 6, code: "print(deeper(0))", said: "stack overflow: Client.deeper(_:) calls itself without end"),
    Trap(number: 7, code: "print(10 / none.count)", said: "Fatal error: Division by zero"),
    Trap(
      number: 8, code: "print(UnsafePointer<Int>(bitPattern: 16 + none.count)!.pointee)",
      said: "bad memory access (signal 11)"),
    Trap(
      number: 9, code: "assert(none.count > 3, \"no majority\")", said: "Assertion failed: no majority"),
  ]

  private static let deeper = "func deeper(_ n: Int) -> Int { n < 0 ? n : deeper(n + 1) + deeper(n + 2) }"

  /// The source file, a trap a line, in the order of the table.
  private static let source =
    """
    extension Client {
      func trap(_ kind: UInt8) {
        let none: [Int] = []
        switch kind {
    \(traps.map { "    case \($0.number): \($0.code)" }.joined(separator: "\n"))
        default: break
        }
      }
      \(deeper)
    }
    """

  private static func line(of code: String) -> Int {
    (source.components(separatedBy: "\n").firstIndex { $0.hasSuffix(code) } ?? -2) + 1
  }

  private func program(_ configuration: WeekBuild.Configuration) throws -> String {
    let student = try StudentCourse(of: Week.week0.suite)
    try student.write(Self.source, to: "Client+Traps.swift")
    try student.replace(
      "    lastID += 1\n",
      with: "    if case .echo(let text) = request { trap(UInt8(text) ?? 0) }\n    lastID += 1\n",
      in: "Client.swift")
    return try student.build(configuration)
  }

  private func run(_ trap: Trap, _ program: String, isApart: Bool) -> SuiteRunner.SeedResult {
    let scenario = Scenario(
      "0.trap", "one request traps", points: 1, program: "cafe", clusterSizes: [1], spareNodes: 1
    ) { trial in
      trial.boot([1, 2])
      try trial.advance(milliseconds: 1_000)
      _ = trial.request(CafeRequest.echo("\(trap.number)"), to: 2)
      try trial.advance(milliseconds: 1_000)
    }
    let runner = SuiteRunner(program: program, baseSeed: 1, mode: .student(isApart: isApart))
    return runner.runSeed(scenario, 1, ProcessPool(program: program))
  }

  @Test(
    "a trap is told with its reason and the student's line",
    arguments: [WeekBuild.Configuration.debug, .release])
  func trapIsTold(_ configuration: WeekBuild.Configuration) throws {
    let program = try program(configuration)
    for trap in Self.traps {
      let started = ProcessorTime.seconds(withChildrenOf: CurrentProcess.id)
      let result = run(trap, program, isApart: trap.number % 2 == 0)
      let code = trap.number == 6 ? Self.deeper : trap.code
      let place = "Sources/Cafe/Client+Traps.swift:\(Self.line(of: code))"
      #expect(result.outcome == .crashed, "\(trap.code)")
      #expect(result.message?.english.contains("in a handler of n2") == true)
      #expect(
        result.message?.english.hasSuffix(": \(trap.said), \(place)") == true,
        "\(trap.code): \(result.message ?? "")"
      )
      #expect(ProcessorTime.seconds(withChildrenOf: CurrentProcess.id) - started < 10, "\(trap.code)")
    }
  }
}
