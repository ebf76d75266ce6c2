import Curriculum
import Decisions
import Foundation
import GradePolicy
import Settings
import TestSupport
import Testing
import Weeks

/// The key `topics` as an instructor meets it.
struct TopicsTests {
  private let weeks = Suites.all.map(CourseWeek.init)

  private func schedule(_ text: String) throws -> Schedule {
    Schedule(try CourseSettings(text, file: "course.yaml", course: weeks), weeks: weeks)
  }

  @Test(arguments: [
    "topics: [2A, week0, 1A]", "\u{FEFF}topics:\r\n  - 2a\r\n  - Week0  # first\r\n  - '1A'\r\n",
    "topics: 2A, week0 1A",
    "topics:\u{A0}[2A,\u{A0}week0, 1A,]",
    "weeks:\n  week3: {stages: {3A: {points: 0}}}\ntopics: [2A, week0, 1A]",
  ])
  func `The list decides the columns, their order and the total`(text: String) throws {
    let schedule = try schedule(text)
    #expect(schedule.totalItems.map(\.name) == ["week2", "week0", "week1"])
    #expect(schedule.assignments.flatMap(\.stages) == ["2A", "0A", "0B", "0C", "1A"])
    #expect(CourseTotal(schedule).maxPoints == 10 + Week.week0.suite.maxPoints + 15)
    #expect(schedule.settings.warnings == [])
  }

  @Test(arguments: [
    ("topics: [week1, wek2]", #"course.yaml:1: there is no topic or stage "wek2". Did you mean: week2"#),
    (
      "topics:\n- 1A\n- leases", #"course.yaml:3: there is no topic or stage "leases". The topics are: week0"#
    ),
    ("topics:\n- 1A\n- 2A\n- 1a", #"course.yaml:4: "topics" lists 1A twice"#),
    ("topics: [week1, 1B]", "both week1 and its stage 1B"),
    ("topics: [1B, week1]", "both week1 and its stage 1B"),
    ("topics: []", "at least one"), ("topics:\ncourse: X", "at least one"), ("topics: ~", "at least one"),
    ("topics:\n- week1: {due: 2030-01-01}", "takes only names"), ("topics: {week1: yes}", "takes only names"),
    ("topic: [week1]", "Did you mean: topics"), ("weeks:\n  week1:\n    topics: [1A]", "at the top level"),
    (
      "topics: [1A]\nassignments:\n  hw1: {stages: [1A, 1B]}", "course.yaml:3: hw1 has 1B, which is not among"
    ),
    (
      "assignments:\n  hw1: {stages: [week2]}\ntopics: [1A]",
      "course.yaml:2: hw1 has week2, which is not among"
    ),
  ])
  func `A wrong list is an error with its line`(text: String, message: String) throws {
    let error = try #require(throws: SettingsError.self) { try schedule(text) }
    #expect(error.description.contains(message), "\(error)")
  }

  @Test func `A deadline outside the list has no effect, and causes a warning`() throws {
    let schedule = try schedule(
      "time_zone: UTC\ntopics: [1A]\nweeks:\n  week1: {stages: {1B: {points: 5}}}\n  week2: {due: 2030-01-01}"
    )
    #expect(schedule.assignments.map(\.stages) == [["1A"]])
    #expect(
      schedule.settings.warnings.map { $0.prefix(20) } == ["course.yaml:4: 1B is", "course.yaml:5: week2"])
  }

  @Test func `The student's unit comes first, until another one interrupts it`() throws {
    let topics = try #require(try schedule("topics: [2A, 1A, 1B, 4A, 1C]").settings.topics)
    let order = topics.stages.sorted {
      topics.rank(of: $0, preferring: "week1") < topics.rank(of: $1, preferring: "week1")
    }
    #expect(order == ["1A", "1B", "2A", "4A", "1C"])
  }

  @Test func `A needed stage stays in its unit without points`() throws {
    let schedule = try schedule("topics: [1C]\nassignments: {hw1: {stages: [week1]}}")
    #expect(schedule.settings.units(among: Suites.all).flatMap(\.stages).map(\.id) == ["1A", "1B", "1C"])
    #expect(schedule.assignments.map(\.stages) == [["1C"]])
  }

  @Test(arguments: CourseCalendar.all)
  func `Students get the same topics and deadlines`(calendar: CourseCalendar) throws {
    let own = try schedule(calendar.settings(startingOn: Date(timeIntervalSince1970: 2e9), in: .gmt))
    let other = try schedule(own.settings.publicText)
    #expect(own.settings.topics != nil && other.settings.topics == own.settings.topics)
    #expect(other.assignmentsWithPoints.map(\.stages) == own.assignmentsWithPoints.map(\.stages))
    #expect(other.assignmentsWithPoints.map(\.rules.due) == own.assignmentsWithPoints.map(\.rules.due))
    #expect(CourseTotal(other).maxPoints == CourseTotal(own).maxPoints && other.settings.warnings == [])
  }

  @Test func `Adding the list during a term prints the changed totals, and deletes nothing`() throws {
    let term = try Term(settings: "time_zone: UTC\n")
    try term.submit("ana", at: "2020-01-01")
    try term.submit("ana", "2A", at: "2020-01-02", for: "week2")
    let before = try #require(term.totals()["ana"])
    try term.write("time_zone: UTC\ntopics: [1A]\n", to: "course.yaml")
    let screen = try term.lab("gradebook")
    #expect(screen.contains("total \(before) → 15 — course.yaml changed"), "\(screen)")
    for command in ["gradebook", "gradebook ana", "gradebook assignments", "gradebook --week week1"] {
      let screen = try term.lab(command)
      #expect(!screen.contains(/week[02-4]|\b(1[B-F]|[2-4][A-G])\b/), "\(screen)")
    }
    try term.write("time_zone: UTC\n", to: "course.yaml")
    #expect(try term.lab("gradebook").contains("total 15 → \(before)"))
  }

  @Test func `A course without points still opens`() throws {
    let term = try Term(settings: "topics: [0A]\nweeks: {week0: {stages: {0A: {points: 0}}}}\n")
    for command in ["", "ana", "assignments", "--export csv out.csv", "--report out.html"] {
      #expect(try !term.lab("gradebook " + command).contains("week0"))
    }
  }
}
