import TestSupport
import Testing

@Suite struct BacklogTests {
  /// In this seed, users send 600 orders, and the log is out of reach for over 30 s.
  @Test func `Users leave no more events than a correct relay can publish in time`() throws {
    let result = try PythonCourse("week3").lab(
      "test", "3B.chaos", "--seed", "0xffffffb213e893c0", "--seeds", "1", "--shrink-for", "0s")
    #expect(result.status == 0, "\(result.output)")
  }
}
