import TestSupport
import Testing

@Suite struct BacklogTests {
  /// In this seed, six users hardly rest, and the log is mostly out of reach.
  @Test func `Users leave no more events than a correct relay can publish in time`() throws {
    let result = try PythonCourse("week3").lab(
      "test", "3B.chaos", "--seed", "0xeeeeee15b73eaa0c", "--seeds", "1", "--shrink-for", "0s")
    #expect(result.status == 0, "\(result.output)")
  }
}
