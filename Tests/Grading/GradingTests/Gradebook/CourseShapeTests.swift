import Foundation
import Settings
import Testing
import Weeks

@Suite("Stages and weights in the settings")
struct CourseShapeTests {
  private let course = [Suites.week1, Suites.week2, Suites.week3].map(CourseWeek.init)

  private func read(_ weeks: String, top: String = "") throws -> CourseSettings {
    try CourseSettings(top + "weeks:\n  " + weeks, file: "f", course: course)
  }

  @Test(arguments: [
    ("week1: {weight: 2}", "week1 50 %, week2 25 %, week3 25 %"),
    ("week1: {weight: 40%}", "week1 40 %, week2 30 %, week3 30 %"),
    ("week1: {weight: 60}\n  week2: {weight: 40}", "week1 60 %, week2 40 %, week3 0 %"),
    ("week1: {weight: 0.75}\n  week3: {weight: 0.25}", "week1 75 %, week2 0 %, week3 25 %"),
    ("week1: {weight: 0}", "week1 0 %, week2 50 %, week3 50 %"),
  ])
  func `Weeks without a weight get one, with a warning`(weeks: String, shares: String) throws {
    #expect(
      try read(weeks).warnings == ["f has no weight for some weeks. The shares of the total are: \(shares)"])
  }

  @Test(arguments: [
    ("week1: {stages: {2A: {points: 1}}}", "has no stage \"2A\""),
    ("week1: {stages: {1A: 0}}", "Write: 1A: {points: 0}"),
    ("week1: {stages: {1A: {points: -1}}}", "whole number"), ("week1: {points: 5}", "belongs in a stage"),
    ("week1: {stages: {1A: {}, 1a: {}}}", "appears twice"),
    ("week1: {weight: heavy}", "number or a percentage"),
    ("week1: {weight: 2}\n  week2: {weight: 30%}", "all weights as percentages"),
    ("week1: {weight: 0}\n  week2: {weight: 0}\n  week3: {weight: 0}", "above 0"),
  ])
  func `A mistake is refused`(weeks: String, reason: String) {
    #expect(#expect(throws: SettingsError.self) { try read(weeks) }?.description.contains(reason) == true)
  }

  @Test(arguments: ["Asia/Seoul", "UTC-3:30", "AoE", "UTC"])
  func `The public settings read back as the same course`(zone: String) throws {
    let settings = try read(
      "week1: {due: 2026-10-05, weight: 2.5, hard_stop: never, stages: {1a: {due: 2026-09-28 9:00, points: 3, required: no}}}\n  week2:",
      top:
        "course: 'A \"B\": #1'\ntime_zone: \(zone)\nfree_days: 2\ngrace: 90 s\npercent_a_day: 0.5%\nhard_stop: 30 days 1 h\n"
    )
    #expect(try CourseSettings(settings.publicText, file: "f", course: course) == settings)
  }
}
