import Foundation
import Platform
import TestSupport
import Testing
import WorkshopAPI

/// The workshop and the participant's folder that release 0.4.0 wrote.
@Suite(.needsSandbox)
struct ReleasedWorkshopTests {
  private let term: Term

  init() throws { term = Term(in: try ReleasedData.instructorFolder(of: "0.4.0")) }

  /// Without 1007, whose missing work becomes 0 at a fixed date.
  private func expectReleasedGrades() throws {
    try term.lab("gradebook --export csv now.csv")
    #expect(try term.shell("grep -v ^1007 now.csv") == term.shell("grep -v ^1007 expected.csv"))
  }

  @Test func `The server grades the waiting receipt, and the participant's folder still works`() throws {
    try expectReleasedGrades()
    let workshop = try RunningWorkshop(term, options: ["--jobs", "1"])
    #expect(LabProcess.waitUntil(seconds: 300) { workshop.process.errorsSoFar.contains("1007: graded") })
    // The board names the results from before the upgrade until they are graded again.
    #expect(
      try LabProcess.waitUntil(seconds: 600, stepMicroseconds: 500_000) { try workshop.warnings() == "" })
    #expect(try term.points(in: "day1")["1007"] == "1")
    #expect(workshop.process.errorsSoFar.ranges(of: "receipt").count == 1, "\(workshop.process.errorsSoFar)")
    for work in ["day1", "day2"] { try term.takeInAndGrade("--assignment \(work)") }
    try expectReleasedGrades()

    let laptop = Term(in: try Scratch.folder())
    try laptop.shell(
      "tar -xzf '\(ReleasedData.folder.path)/../0.4.0/student-course.tar.gz' --no-same-owner")
    try laptop.shell("sed -i s/:18706/:\(workshop.client.port)/ .lab/workshop/membership.json")
    let status = try laptop.lab("status")
    #expect(
      status.contains("hand is raised") && status.contains("day2: 3 of 3") && !status.contains("! "),
      "\(status)")
    #expect(try laptop.lab("replay 1", status: 1).contains("still fails"))
  }

  @Test func `After the upgrade, grading keeps the released results and their diagrams`() throws {
    try term.lab("gradebook --feedback before --assignment day1")
    #expect(try term.lab("grade --assignment day1 --dry-run").contains("Keeping the released results"))
    let graded = try term.lab("grade --assignment day1 --json --results results")
    try term.shell("grep -q receipt-9.tar.gz results/*")
    #expect(graded.contains("Keeping the released results") && !graded.contains("labError"), "\(graded)")
    try term.lab("gradebook --feedback after --assignment day1")
    try term.shell("ls after/*-0[AB].*.html && diff --recursive --exclude '1007*' before after")
    #expect(try !term.lab("grade --assignment day1 --dry-run --rejudge why").contains("Keeping"))
  }

  @Test func `Work that neither the gradebook nor the uploads have is reported to both sides`() throws {
    try term.shell("rm gradebook.sqlite workshop/uploads/day2/1001/*")
    let workshop = try RunningWorkshop(term)
    #expect(workshop.process.errorsSoFar.contains(/(?s)work of receipt 3 \(1001\).*lacked 12 uploads/))
    let receipts =
      try workshop.client.send(.results, token: workshop.token(of: "1001")).json["receipts"]
      as? [[String: Any]]
    #expect(receipts?.map { $0["number"] as? Int } == [1, 2])
  }
}
