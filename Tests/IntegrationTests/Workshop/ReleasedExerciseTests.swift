import Foundation
import TestSupport
import Testing

/// The class, the student's folder and the exercises that release 0.5.0 wrote.
@Suite(.needsSandbox)
struct ReleasedExerciseTests {
  private let release = ReleasedData.folder.deletingLastPathComponent().path + "/0.5.0"
  private let term: Term

  init() throws {
    term = Term(in: try Scratch.folder())
    try term.shell("cp -R '\(release)/gradebook/.' .")
  }

  @Test(arguments: ["true", "rm -r gradebook.sqlite exercises workshop course.yaml && tar -xf backup.tar.gz"])
  func `The gradebook and its backup keep their points, marked as outdated`(preparation: String) throws {
    try term.shell(preparation)
    #expect(
      try term.lab("gradebook --export json now.json").contains(
        "hw1: 3 outdated results (*), because lab has changed"))
    #expect(try term.shell("jq -S 'del(.. | .outdated?)' now.json") == term.shell("jq -S . expected.json"))
    #expect(
      try term.lab("grade --release --assignment warm --early why", status: 64).contains(
        "nothing was released"))
  }

  @Test func `The server grades the waiting receipt and the outdated work, and the student's folder works`()
    throws
  {
    let workshop = try RunningWorkshop(term, options: ["--jobs", "1"])
    #expect(
      try LabProcess.waitUntil(seconds: 60) { try workshop.warnings().contains("lab verify tickets --trust") }
    )
    // The upgrade step gives trust, also while the server runs. Grading needs none of the edits that it names.
    #expect(try term.lab("verify tickets", status: 64).contains("Add outage_ms"))
    #expect(
      try LabProcess.waitUntil(seconds: 600, stepMicroseconds: 500_000) {
        let log = workshop.process.errorsSoFar
        return try log.contains("replaced an outdated result") && log.contains("1006: graded")
          && workshop.warnings() == ""
      })
    #expect(!workshop.process.errorsSoFar.contains("To grade again"))
    try term.lab("gradebook --export csv now.csv")
    #expect(
      try term.read("now.csv")
        == term.read("expected.csv").replacing("Yew,,,0.00,,,,,,,", with: "Yew,,,0.00,,10.00,,,,,10.00"))

    let home = Term(in: try Scratch.folder())
    try home.shell(
      "cp -R '\(release)/gradebook/exercises' . && rm exercises/*/private_checks.py && mkdir course")
    try home.lab("verify tickets", status: 64)
    let laptop = Term(in: home.folder.appendingPathComponent("course"))
    try laptop.shell("tar -xzf '\(release)/student-course.tar.gz' --no-same-owner")
    try laptop.shell("sed -i s/:18706/:\(workshop.client.port)/ .lab/workshop/membership.json")
    let status = try laptop.lab("status")
    #expect(
      status.contains("17 of 445") && status.contains("hand is raised") && !status.contains("Your copy"),
      "\(status)")
    #expect(try laptop.lab("ask --replies").contains("Kim"))
    #expect(try laptop.lab("replay 2", status: 1).contains("still fails"))
  }

  @Test(arguments: Sweep.units(["paxos", "mapreduce", "snapshots"], sample: "snapshots"))
  func `An author's exercise still verifies`(name: String) throws {
    let author = Term(in: try Scratch.folder())
    try author.shell("cp -R '\(release)/own-exercises/.' .")
    if name != "snapshots" {
      #expect(try author.lab("verify \(name)", status: 64).contains("Add outage_ms"))
      try author.shell("sed -i '/^exercise = /s/)$/, outage_ms=0)/' exercises/\(name)/checks.py")
    }
    // They have no shortcuts.
    #expect(try author.lab("verify \(name) --seed 0x1", status: 5).contains("\(name) has no errors"))
  }
}
