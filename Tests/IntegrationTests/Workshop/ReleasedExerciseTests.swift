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
      try LabProcess.waitUntil(seconds: 600, stepMicroseconds: 500_000) {
        try workshop.process.errorsSoFar.contains("replaced an outdated result") && workshop.warnings() == ""
      })
    #expect(!workshop.process.errorsSoFar.contains("To grade again"))
    try term.lab("gradebook --export csv now.csv")
    #expect(
      try term.read("now.csv")
        == term.read("expected.csv").replacing("Yew,,,0.00,,,,,,,", with: "Yew,,,0.00,,10.00,,,,,10.00"))

    let home = Term(in: try Scratch.folder())
    try home.shell(
      "cp -R '\(release)/gradebook/exercises' . && rm exercises/*/private_checks.py && mkdir course")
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
    #expect(try author.lab("verify \(name) --seed 0x1").contains("\(name) has no errors"))
  }
}
