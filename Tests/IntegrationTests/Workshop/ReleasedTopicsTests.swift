import Foundation
import TestSupport
import Testing

/// The class and the student's folder that release 0.6.0 wrote, with logs that were never checkpointed.
@Suite(.needsSandbox)
struct ReleasedTopicsTests {
  private let release = ReleasedData.folder.deletingLastPathComponent().path + "/0.6.0"

  @Test func `The server grades the waiting receipt, and the student's folder keeps its history`() throws {
    let term = Term(in: try Scratch.folder())
    try term.shell("cp -R '\(release)/gradebook/.' .")
    for file in ["gradebook.sqlite", "workshop/workshop.sqlite"] {
      try ReleasedData.moveIntoLog(term.path(file))
    }
    // This gives trust before it looks for the scenario.
    try term.lab("verify tickets --scenarios none", status: 64)
    let workshop = try RunningWorkshop(term, options: ["--jobs", "1"])
    #expect(LabProcess.waitUntil(seconds: 300) { workshop.process.errorsSoFar.contains("1006: graded") })
    try term.lab("gradebook --export csv now.csv")
    #expect(
      try term.shell("cut -d, -f1,6 now.csv")
        == term.shell("cut -d, -f1,6 expected.csv | sed 's/^1006,/&12.00/'"))

    let laptop = Term(in: try Scratch.folder())
    try laptop.shell("tar -xzf '\(release)/student-course.tar.gz' --no-same-owner")
    try laptop.shell("sed -i s/:18706/:\(workshop.client.port)/ .lab/workshop/membership.json")
    try ReleasedData.moveIntoLog(laptop.path(".lab/progress.sqlite"))
    let status = try laptop.lab("status")
    #expect(status.contains("hw1: 12 of 12") && status.contains("practice"), "\(status)")
    workshop.kill()
    #expect(try laptop.lab("restore --list").contains(/(?s)3 .*tested.*2 .*passed 1A/))
    #expect(try laptop.lab("replay 1", status: 1).contains("still fails"))
    try laptop.lab("restore")
    try laptop.lab("replay 1")
  }
}
