import Foundation
import TestSupport
import Testing

@Suite("labdev bench")
struct BenchCommandTests {
  private let engine = ["engine", "lab test", "apart", "echo"]

  /// The names of the rows with a positive figure.
  private func rows(_ options: String) throws -> [String] {
    let result = try LabProcess.runLabdev("bench --runs 5 --apart-runs 1 " + options)
    #expect(result.status == 0, "\(result.errors)")
    return result.output.matches(of: /(?m)^([a-z ]+?) +([\d.]+)\s/).filter { Double($0.2) ?? 0 > 0 }
      .map { String($0.1) }
  }

  @Test func `It prints a rate for each mode of the engine`() throws {
    #expect(try rows("--engine-only") == engine)
  }

  @Test(Sweep.only(in: "week1"))
  func `The whole command also measures lab explore, projects and a student's wait`() throws {
    #expect(
      try rows("--seeds 1 --max-states 20000") == [
        "explore", "engine", "lab test", "project", "lab new", "apart", "echo", "verdict", "stage", "week",
        "unchanged",
      ])
  }
}
