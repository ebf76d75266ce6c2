import Foundation
import GradePolicy
import GradebookDatabase
import Intake
import Localization
import Settings
import SharedRecords
import Testing

@Suite("When a file was handed in")
struct SubmissionTimeTests {
  private let roster = "id,name,email\ns1,Ana Lee,ana@example.edu\ns2,Bo Kim,bo@example.edu\n"

  @Test func `The time of a Canvas download costs nothing`() throws {
    let course = try ClassFolder(roster: roster, settings: "hard_stop: 2 days\n" + ClassFolder.lateRules)
    for name in ["leeana_1_11_a.zip", "kimbo_2_12_a.zip"] {
      try course.handIn(name, at: ClassFolder.download)
    }
    try course.grade()
    #expect(try course.points() == ["s1": "100", "s2": "100"])
  }

  @Test func `A late Canvas file is held until it has a late time, and each correction is logged`() throws {
    let course = try ClassFolder(roster: roster)
    for name in ["leeana_LATE_1_11_a.zip", "kimbo_2_12_a.zip"] {
      try course.handIn(name, at: ClassFolder.download)
    }
    try course.grade(received: "2020-12-20 23:00")
    #expect(try course.points() == ["s1": "held", "s2": "100"])
    #expect(try course.summary().contains("late, by an unknown amount"))
    for (time, points) in [
      ("2020-12-21 10:00", "90"), ("2020-12-23 10:00", "70"), ("2020-12-22 10:00", "80"),
    ] {
      try course.grade(received: time, correctsTimes: points == "70")
      #expect(try course.points() == ["s1": points, "s2": "100"])
    }
    try course.grade()
    #expect(try course.points()["s1"] == "80")
    #expect(try course.gradebook.changes(student: "s1").count { $0.action == "corrected" } == 3)
    #expect(try course.gradebook.submissions(week: "week1").count == 2)
  }

  @Test func `A time set for one student outlives later commands`() throws {
    let course = try ClassFolder(roster: roster)
    try course.handIn("s1.zip", at: "2020-12-24 10:00")
    try course.grade()
    #expect(try course.points()["s1"] == "60")
    try course.gradebook.correctTime(
      of: course.gradebook.submissions(week: "week1")[0],
      toMilliseconds: course.date("2020-12-21 10:00").milliseconds,
      source: .instructor, words: "by mail")
    for received in [nil, "2020-12-19 10:00"] {
      try course.grade(received: received)
      #expect(try course.points()["s1"] == "90")
    }
  }

  @Test(arguments: [["s1/"], ["s1.zip", "s2.zip"], ["Ana Lee_7_assignsubmission_file/"]])
  func `Clones, copies and Moodle downloads are held only if they may be late`(names: [String]) throws {
    for (time, points) in [(ClassFolder.onTime, "100"), (ClassFolder.download, "held")] {
      let course = try ClassFolder(roster: roster)
      for name in names { try course.handIn(name, at: time) }
      if names == ["s1/"] { try course.write("s1/.git/HEAD", []) }
      try course.grade()
      #expect(try course.points()["s1"] == points)
      course.settings.weeks["week1"]?.percentADay = 0
      #expect(try course.points()["s1"] == "100")
    }
  }

  @Test(arguments: [
    "Identifier,Full name,Email address,Last modified (submission)\nParticipant 7,Ana Lee,ana@example.edu,\"Monday, 21 December 2020, 9:00 PM\"\nParticipant 8,Bo Kim,bo@example.edu,-\n",
    "학번\t제출 시각\ns1\t2020. 12. 21. 오후 9:00\n", "email,date,time\nana@example.edu,12/21/2020,9:00 PM\n",
    "id,submitted\ns1,44186.875\n",
  ])
  func `A table gives each student a time`(table: String) throws {
    let course = try ClassFolder(roster: roster)
    try course.handIn("Ana Lee_7_assignsubmission_file/", at: ClassFolder.download)
    try course.grade()
    try course.grade(received: "2020-12-19 10:00", times: table)
    #expect(try course.points() == ["s1": "90", "s2": "0"])
    #expect(course.report?.rows.first?.time?.text(in: course.settings.timeZone) == "2020-12-21 21:00")
  }

  @Test func `An older file counts if the newest came after the hard stop`() throws {
    let course = try ClassFolder(roster: roster, settings: "hard_stop: 1 day\n" + ClassFolder.lateRules)
    try course.handIn("s1.zip")
    try course.handIn("s1 (1).zip", at: ClassFolder.download)
    for _ in 1...2 { try course.grade() }
    #expect(try course.counting() == ["s1": "s1.zip"])
    #expect(try course.gradebook.submissions(week: "week1").count == 2)
  }

  @Test(arguments: [nil, 2 * 86_400])
  func `An extension never makes a deadline earlier`(seconds: Int?) throws {
    let course = try ClassFolder(roster: roster)
    try course.handIn("s2.zip", at: "2020-12-25 10:00")
    try course.grade()
    try course.gradebook.extend(
      ["s2"], in: Scope(week: "week1"), dueMilliseconds: course.date("2020-12-22").milliseconds,
      seconds: seconds,
      words: "", reason: "ill")
    #expect(try course.points()["s2"] == "70")
    let moved = try course.date("2020-12-25")
    course.settings.weeks["week1"]?.due = moved
    #expect(try course.points()["s2"] == "100")
    #expect(
      try course.grades().rows[1].cells[0].dueDate
        == course.date(seconds == nil ? "2020-12-25" : "2020-12-27"))
  }

  @Test(arguments: [("2020-10-31", "2020-11-01 23:30", "97.5"), ("2020-03-07", "2020-03-09 00:30", "95")])
  func `Days are calendar days across daylight saving time`(due: String, time: String, points: String) throws
  {
    let course = try ClassFolder(
      roster: roster,
      settings: "time_zone: America/New_York\npercent_a_day: 2.5\nweeks: {week1: {due: \(due)}}")
    try course.handIn("s1.zip", at: time)
    try course.grade()
    #expect(try course.points()["s1"] == points)
    let extended = TimeWords.adding(2 * 86_400, to: try course.date(due), in: course.settings.timeZone)
    #expect(TimeWords.text(extended, in: course.settings.timeZone).hasSuffix("23:59"))
  }
}
