import Curriculum
import Decisions
import Foundation
import GradePolicy
import Settings
import TestSupport
import Testing
import Weeks

struct CalendarTests {
  private static let stages: [Stage] = Suites.core.flatMap(\.stages)

  private func term(_ options: String) throws -> Term {
    try Term(settings: Term().lab("gradebook --settings --calendar " + options))
  }

  @Test func `Courses with another calendar or start have another name`() throws {
    let names = try ["4 --start 2027-03-02", "8 --start 2027-03-02", "4 --start 2027-09-07"].map {
      try term($0 + " --time-zone UTC").open().settings.settings.course
    }
    #expect(Set(names).count == 3)
  }

  @Test(arguments: CourseCalendar.all)
  func `A calendar is accepted as it is, with its stages in a possible order`(calendar: CourseCalendar) throws
  {
    let grades = try term("\(calendar.name) --start 2027-03-02 --time-zone Seoul").open().grades()
    let required = grades.schedule.assignments.filter { $0.maxPoints > 0 }
    #expect(grades.settings.warnings == [])
    #expect(required.map(\.stages) == calendar.periods)
    #expect(grades.settings.results == (Int(calendar.name) == nil ? .atOnce : nil))
    #expect(grades.schedule.assignmentsWithPoints.allSatisfy { $0.rules.due != nil })
    let assigned = grades.schedule.assignmentsWithPoints.flatMap(\.stages)
    for (index, stage) in assigned.compactMap({ id in Self.stages.first { $0.id == id } }).enumerated() {
      let earlier = stage.needs + (CourseCalendar.buildsOn[stage.id] ?? []).filter(assigned.contains)
      #expect(Set(assigned[..<index]).isSuperset(of: earlier), "\(stage.id)")
    }
    var total = 0
    for (assignment, ids) in zip(required, calendar.periods) {
      let stages = Self.stages.filter { ids.contains($0.id) }
      #expect(assignment.maxPoints == stages.map(\.maxPoints).reduce(0, +))
      #expect(stages.map(\.hours).reduce(0, +) <= (Int(calendar.name) == nil ? 6 : 13), "\(assignment.name)")
      total += assignment.maxPoints
    }
    #expect(grades.maxPoints == total && (calendar.name != "14" || total == 400))
  }

  @Test func `A handout that names an earlier stage of its week builds on it`() throws {
    func foundations(of id: String) -> [String] {
      let direct = (Self.stages.first { $0.id == id }?.needs ?? []) + (CourseCalendar.buildsOn[id] ?? [])
      return direct + direct.flatMap(foundations)
    }
    for suite in Suites.core {
      for stage in suite.stages {
        let pages = try ["", "-reference"].map {
          try HandoutPage("Handout/\(stage.id)\($0)", of: suite, .english).text
        }
        let named = pages.joined().matches(of: /\b[1-4][A-G]\b/).map {
          String($0.0)
        }
        #expect(
          Set(named.filter { $0 < stage.id }).subtracting(foundations(of: stage.id)) == [], "\(stage.id)")
      }
    }
  }

  @Test(arguments: [
    ("evenings --start 2027-03-16 --time-zone Europe/Berlin", "2027-03-22 22:59", "2027-04-12 21:59"),
    ("day --start 2027-03-28 --time-zone Europe/Berlin", "2027-03-28 21:59", "2027-03-28 21:59"),
    ("14 --start 2027-03-02 --time-zone America/New_York", "2027-03-09 04:59", "2027-06-08 03:59"),
    ("8 --start 2027-10-04 --time-zone Europe/Berlin", "2027-10-10 21:59", "2027-11-28 22:59"),
    ("4 --start 2027-03-15 --time-zone Australia/Sydney", "2027-03-21 12:59", "2027-04-11 13:59"),
    ("workshop --start 2027-03-27 --time-zone Europe/Berlin", "2027-03-27 22:59", "2027-03-28 21:59"),
  ])
  func `Deadlines keep their local time across daylight saving time`(
    options: String, first: String, last: String
  ) throws {
    let schedule = try term(options).open().schedule
    let dues = schedule.assignments.compactMap(\.rules.due)
    let universal = dues.map { TimeWords.text($0, in: .gmt) }
    #expect(universal.first == first && universal.last == last)
    #expect(dues.allSatisfy { TimeWords.text($0, in: schedule.settings.timeZone).hasSuffix("23:59") })
  }

  @Test(arguments: [
    "5 --start 2027-03-02", "4", "4 --start 2027-02-30", "4 --start 2027-03-02 --time-zone CST",
  ])
  func `Wrong options print no file`(options: String) throws {
    #expect(
      try !Term().lab("gradebook --settings --calendar " + options, status: 64).contains("assignments:"))
  }

  @Test func `The guide's table is generated from the calendars`() throws {
    let file = LabProcess.repository.appendingPathComponent("Labs/Manual/Instructor/planning.md")
    let guide = try String(contentsOf: file, encoding: .utf8)
    let table = try #require(guide.firstRange(of: /\| Calendar .*\n(?:\|.*\n)+/))
    if ProcessInfo.processInfo.environment["LAB_WRITE_HELP"] != nil {
      try guide.replacingCharacters(in: table, with: CourseCalendar.table).write(
        to: file, atomically: true, encoding: .utf8)
    } else {
      #expect(guide[table] == CourseCalendar.table, "LAB_WRITE_HELP=1 rewrites it")
    }
  }
}
