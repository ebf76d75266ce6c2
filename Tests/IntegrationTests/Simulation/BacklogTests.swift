import TestSupport
import Testing

@Suite struct BacklogTests {
  /// In this seed, the log is out of reach for over 30 s. Users who never slowed down would send over 1,000 requests.
  @Test func `Users leave no more events than a correct relay can publish in time`() throws {
    let course = try PythonCourse("week3")
    try course.insert(
      "print(\"a request\")", before: "match request:", in: "src/events/order_service.py")
    let result = try course.lab(
      "test", "3B.chaos", "--seed", "0xffffffb213e893c0", "--seeds", "1", "--prints")
    #expect(result.status == 0, "\(result.output)")
    let requests = result.output.split(separator: "\n").count { $0.hasSuffix("a request") }
    #expect((600...850).contains(requests))
  }
}
