import Settings
import Testing

struct ServerSettingsTests {
  private func read(_ text: String) throws(SettingsError) -> CourseSettings {
    try CourseSettings(text, file: "course.yaml", weeks: ["week1"])
  }

  @Test(arguments: [
    ("at_once", ResultTiming.atOnce), ("at once", .atOnce), ("At-Once", .atOnce), ("atOnce", .atOnce),
    ("after_release", .afterRelease), ("after release", .afterRelease),
  ])
  func `The timing of results is read in its usual spellings`(text: String, timing: ResultTiming) throws {
    #expect(try read("results: \(text)").results == timing)
  }

  @Test func `The server's keys have defaults, and are not given to students`() throws {
    let (plain, set) = try (read(""), read("results: at_once\nsubmissions_per_hour: 1000"))
    #expect(plain.results == nil && plain.submissionsPerHour == 6)
    #expect(set.submissionsPerHour == 1_000)
    #expect(try set.publicText == plain.publicText)
  }

  @Test(arguments: [
    ("results: soon", "one of at_once, after_release"), ("submissions_per_hour: 0", "from 1 to 1000"),
    ("submissions_per_hour: 1001", "from 1 to 1000"), ("weeks: {week1: {results: at_once}}", "top level"),
  ])
  func `A wrong value or place is refused with the right one`(text: String, advice: String) {
    let error = #expect(throws: SettingsError.self) { try read(text) }
    #expect(error?.description.contains(advice) == true)
  }
}
