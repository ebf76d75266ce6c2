import Curriculum
import Decisions
import Foundation
import GradePolicy
import Settings
import TestSupport
import Testing
import Weeks

struct CalendarTests {
  private func term(_ options: String) throws -> Term {
    try Term(settings: Term().lab("gradebook --settings --calendar " + options))
  }

  @Test(arguments: CourseCalendar.all)
  func `A calendar is accepted as it is, with its stages in a possible order`(calendar: CourseCalendar) throws
  {
    let grades = try term("\(calendar.name) --start 2027-03-02 --time-zone Seoul").open().grades()
    let required = grades.schedule.assignments.filter { $0.maxPoints > 0 }
    #expect(grades.settings.warnings == [])
    #expect(required.map(\.stages) == calendar.periods.map { $0.sorted() })
    #expect(grades.schedule.assignmentsWithPoints.allSatisfy { $0.rules.due != nil })
    var (done, total) = (Set<String>(), 0)
    for assignment in required {
      let stages = Suites.core.flatMap(\.stages).filter { assignment.stages.contains($0.id) }
      #expect(done.isSuperset(of: stages.flatMap(\.needs)))
      #expect(assignment.maxPoints == stages.map(\.maxPoints).reduce(0, +))
      done.formUnion(assignment.stages)
      total += assignment.maxPoints
    }
    #expect(grades.maxPoints == total && (calendar.name != "14" || total == 400))
  }

  @Test(arguments: [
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
    let file = LabProcess.repository.appendingPathComponent("Labs/Manual/instructor-guide.md")
    let guide = try String(contentsOf: file, encoding: .utf8)
    let table = try #require(guide.firstRange(of: /\| Week or day .*\n(?:\|.*\n)+/))
    if ProcessInfo.processInfo.environment["LAB_WRITE_HELP"] != nil {
      try guide.replacingCharacters(in: table, with: CourseCalendar.table).write(
        to: file, atomically: true, encoding: .utf8)
    } else {
      #expect(guide[table] == CourseCalendar.table, "LAB_WRITE_HELP=1 rewrites it")
    }
  }
}
