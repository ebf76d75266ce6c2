import Decisions
import GradebookDatabase
import SharedRecords
import TestSupport
import Testing

/// A second command runs between the moment when a report is computed and the moment when it is recorded.
struct ConcurrentReportTests {
  @Test(arguments: [false, true])
  func `Each change is logged once, with its cause`(secondCommandReportsFirst: Bool) throws {
    let term = try Term(settings: "time_zone: UTC\nweeks: {week1: {due: 2020-10-11}}")
    try term.upload("in/ana.tar.gz")
    try term.grade("in", received: "2020-09-01")
    let first = try term.open()
    let second = try term.open()
    let week = Scope(week: "week1")
    try first.gradebook.adjust(["ana"], in: week, hundredths: -100, reason: "first")
    var interruption: Result<Void, any Error>?
    try first.reportChanges { _ in
      guard interruption == nil else { return }
      interruption = Result {
        try second.gradebook.adjust(["ana"], in: week, hundredths: -200, reason: "second")
        if secondCommandReportsFirst { try second.reportChanges { _ in } }
      }
    }
    try #require(interruption).get()
    try second.reportChanges { _ in }

    let causes = try first.gradebook.changes(after: 0).filter { $0.action == "grade" && $0.week == "week1" }
      .map(\.reason)
    for reason in ["(first)", "(second)"] { #expect(causes.count { $0.contains(reason) } == 1, "\(causes)") }
    #expect(!causes.contains { $0.contains("deadline") }, "\(causes)")
  }
}
