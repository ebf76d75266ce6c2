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
    #expect(try term.lab("gradebook --export csv a.csv --assignment hw1").contains("no points yet for 2A"))
    try term.submit("ana", at: "2020-09-12", for: "week2")
    #expect(try !term.lab("gradebook --export csv b.csv --assignment hw1").contains("no points yet"))
  }

  @Test(arguments: [Term.deadlines, "time_zone: UTC\ncounts: best\n"])
  func `A grade that an ungraded submission may raise is not known`(settings: String) throws {
    let term = try Term(settings: settings)
    try term.submit("ana", "1A=4", at: "2020-09-12")
    try term.submit("ana", "1A", at: "2020-09-14")
    let open = try term.open()
    var records = try open.gradebook.classRecords()
    func warns() -> Bool {
      ClassGrades(records, settings: open.schedule.settings, weeks: open.schedule.course)
        .showing(open.schedule.assignments).unknownWarnings().contains {
          $0.contains(/not known, not graded yet: ana/)
        }
    }
    #expect(!warns())
    records.results[ClassRecords.Work(week: "week1", digest: records.submissions[1].digest)] = nil
    #expect(warns())
  }

  @Test(arguments: ["canvas", "moodle"])
  func `A platform that erases grades gets no empty cell`(format: String) throws {
    let term = try Term(
      settings:
        "time_zone: UTC\nassignments:\n  hw1: {stages: [1A], due: 2020-09-13}\n  report: {points: 10, due: 2020-09-13}\n"
    )
    #expect(try term.lab("gradebook --export \(format) out.csv", status: 64).contains("no grade to export"))
    try term.submit("ana", at: "2020-09-12", for: "hw1")
    try term.lab("gradebook --export \(format) out.csv")
    let earlier = try term.read("out.csv")
    #expect(earlier.contains("hw1") && !earlier.contains("report"))

    try term.write("id,points\nbo,7\n", to: "marks.csv")
    try term.lab("gradebook import marks.csv --assignment report")
    let command = "gradebook --export \(format) report.csv --assignment report"
    #expect(try term.lab("gradebook --export \(format) out.csv", status: 64).contains("lab " + command))
    #expect(try term.read("out.csv") == earlier)
    try term.lab(command)
    #expect(
      try term.read("report.csv").matches(of: /Ana Lee|Bo Kim|Cy Park|7\.00/).map(\.output) == [
        "Bo Kim", "7.00",
      ])
  }
}
