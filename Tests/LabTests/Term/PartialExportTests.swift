import Decisions
import Exports
import GradePolicy
import GradebookDatabase
import Settings
import TestSupport
import Testing

struct PartialExportTests {
  @Test func `An assignment warns until all of its weeks are graded`() throws {
    let term = try Term(
      settings: "time_zone: UTC\nassignments:\n  hw1: {stages: [1A, 2A], due: 2020-09-13}\n")
    try term.submit("ana", at: "2020-09-12", for: "week1")
    #expect(try term.lab("gradebook --export csv a.csv --assignment hw1").contains("never graded: 2A"))
    try term.submit("ana", at: "2020-09-12", for: "week2")
    #expect(try !term.lab("gradebook --export csv b.csv --assignment hw1").contains("never graded"))
  }

  @Test(arguments: [Term.deadlines, "time_zone: UTC\ncounts: best\n"])
  func `A grade that an ungraded submission may raise has a warning`(settings: String) throws {
    let term = try Term(settings: settings)
    try term.submit("ana", "1A=4", at: "2020-09-12")
    try term.submit("ana", "1A", at: "2020-09-14")
    let open = try term.open()
    var records = try open.gradebook.classRecords()
    func warns() -> Bool {
      ClassGrades(records, settings: open.schedule.settings, weeks: open.schedule.course)
        .showing(open.schedule.assignments).unknownWarnings().contains { $0.contains(/may still rise.*ana/) }
    }
    #expect(!warns())
    records.results[ClassRecords.Work(week: "week1", digest: records.submissions[1].digest)] = nil
    #expect(warns())
  }
}
