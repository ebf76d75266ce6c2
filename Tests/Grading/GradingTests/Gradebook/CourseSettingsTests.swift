import Foundation
import Settings
import Testing
import Weeks

@Suite("Settings of a course")
struct CourseSettingsTests {
  private let weeks = ["week1", "week2", "week3", "week4"]

  private func read(_ text: String) throws -> CourseSettings {
    try CourseSettings(text, file: "course.yaml", weeks: weeks)
  }

  @Test("the example is read, names every key, and its general values are those of an empty file")
  func example() throws {
    let example = try read(CourseSettings.example)
    var empty = try read("")
    #expect(example.rules == empty.rules)
    #expect(example.freeDays == empty.freeDays)
    #expect(example.weeks.count == 4)
    for key in CourseSettings.Key.allCases {
      #expect(CourseSettings.example.contains("\(key.rawValue):"), "\(key) is not in the example")
    }
    #expect(CourseSettings.example.split(separator: "\n").allSatisfy { $0.count <= 100 })
    empty = try read("# nothing but words\n")
    #expect(empty == CourseSettings())
  }

  @Test("a week has the general rules but for its own, and dates are those of the time zone")
  func inheritance() throws {
    let settings = try read(
      """
      time_zone: Asia/Seoul
      percent_a_day: 10
      hard_stop: 7 days
      weeks:
        week1: {due: 2026-10-05 23:59, hard_stop: never, counts: best, bonus: no, seeds: 7}
        week2:
          due: 2026-10-19
      """)
    let (first, second) = (settings.rules(of: "week1"), settings.rules(of: "week2"))
    // 23:59:59 in Seoul is 14:59:59 in Greenwich.
    #expect(first.due?.timeIntervalSince1970 == 1_791_212_399)
    #expect(first.percentADay == 10)
    #expect(first.hardStopSeconds == nil)
    #expect(first.counts == .best)
    #expect(!first.addsBonus)
    #expect(first.seedsPerScenario == 7)
    #expect(second.due == first.due?.addingTimeInterval(14 * 86_400))
    #expect(second.hardStopSeconds == 7 * 86_400)
    #expect(settings.rules(of: "week3").due == nil)
  }

  @Test(
    "what means nothing is refused with its line and what was meant",
    arguments: [
      ("course: A\npercent_per_day: 10", 2, "percent_a_day"),
      ("weeks:\n  week1:\n    du: 2026-10-05", 3, "Did you mean: due"),
      ("weeks:\n  week1:\n    due: 2026-02-30\ntime_zone: UTC", 3, "2026-10-05 23:59"),
      ("weeks:\n  wek1:\n    due: 2026-02-20", 2, "Did you mean: week1"),
      ("weeks:\n  week1:\n    free_days: 3", 3, "max_free_days: 3"),
      ("weeks:\n  week1:\n    time_zone: UTC", 3, "this section does not allow the key"),
      ("due: 2026-10-05", 1, "under \"weeks:\""),
      ("\n\ntime_zone: Asia/Soul", 3, "Asia/Seoul"),
      ("hard_stop: 7", 1, "3 days"), ("grace: soon", 1, "30 min"), ("percent_a_day: 101", 1, "0 to 100"),
      ("feedback: all", 1, "nothing, property, full"), ("bonus: maybe", 1, "yes or no"),
      ("course:", 1, "needs a value"), ("just words", 1, "key: value"), ("weeks: [week1]", 1, "key: value"),
      ("course: A\n  weeks: B: C", 2, "not valid YAML"),
    ])
  func refusals(text: String, line: Int, words: String) throws {
    let error = #expect(throws: SettingsError.self) { try read(text) }
    #expect(error?.line == line, "\(String(describing: error))")
    #expect(error?.description.contains(words) == true, "\(String(describing: error))")
    #expect(error?.description.hasPrefix("course.yaml:\(line): ") == true)
  }

  @Test("a key that stands twice is refused")
  func twice() {
    #expect(throws: SettingsError.self) { try read("course: A\ncourse: B") }
  }
}
