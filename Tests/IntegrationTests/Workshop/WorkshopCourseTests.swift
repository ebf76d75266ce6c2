import Decisions
import Foundation
import GradebookDatabase
import Platform
import TestSupport
import Testing
import WorkshopAPI

/// A server that runs through a graded course.
struct WorkshopCourseTests {
  @Test func `Catch-up code needs --early, also on a workshop's day, and is offered at once`() throws {
    let settings = "results: at_once\n" + RunningWorkshop.teamSettings
    let term = try Term(settings: settings)
    let workshop = try RunningWorkshop(term)
    let token = try workshop.token(of: "ana")
    #expect(try term.lab("serve --hand-out 1A", status: 64).contains("--early"))
    let today = settings.replacing("2090-01-01", with: Date(timeIntervalSinceNow: 7_200).formatted(.iso8601))
    try term.write(today, to: "course.yaml")
    try term.lab("serve --hand-out 1A", status: 64)
    try term.lab("serve --hand-out 1A --early")
    let report = try JSONEncoder().encode(ProgressReport(stage: nil))
    #expect(
      try workshop.client.send(.progress, token: token, body: report).decoded(CourseUpdates.self).catchUp
        .count == 2)
  }

  @Test func `After the hard stop, the receipt says what does not count`() throws {
    let term = try Term(
      settings: "hard_stop: 1 day\n"
        + RunningWorkshop.teamSettings.replacing("2090-01-01", with: "2020-01-01"))
    let workshop = try RunningWorkshop(term)
    let laptop = try workshop.laptop(of: "ana")
    for work in ["hw1", "week1", ""] {
      let receipt = try laptop.lab("submit \(work) --send")
      #expect(
        receipt.contains("This does not count for hw1")
          && receipt.contains("It counts in hw2") == (work != "hw1"), "\(receipt)")
    }
  }

  @Test(.needsSandbox)
  func `The hourly limit delays grading, and an added stage is graded`() throws {
    let settings = "results: at_once\nseeds: 1\nassignments: {hw1: {stages: [0A]}, hw2: {stages: [0C]}}\n"
    let term = try Term(settings: "submissions_per_hour: 1\n" + settings)
    try FixedSeeds.installKeys(in: term.folder)
    let workshop = try RunningWorkshop(term, options: ["--jobs", "1"])
    let laptop = Term(in: try PythonCourse("week0").folder)
    try RunningWorkshop.fillInForm(of: "week0", in: laptop.folder)
    try laptop.lab("join \(workshop.url) \(workshop.code(of: "ana"))")
    try #require(try laptop.lab("submit hw1 --send").contains("Submissions left this hour: 0"))
    #expect(try laptop.lab("submit hw2 --send").contains(/(?s)Receipt 2.*so it is graded at 2/))
    func wait(for points: String, in work: String) throws -> Bool {
      try LabProcess.waitUntil(seconds: 300, stepMicroseconds: 500_000) {
        try term.points(in: work)["ana"] == points
      }
    }
    #expect(try wait(for: "1", in: "hw1"))
    #expect(try LabProcess.waitUntil { try laptop.lab("status").contains("hw1: 1 of 1 point\n") })
    #expect(try !term.lab("gradebook ana").contains(/\b1 (points|seeds)/))
    try term.write(term.read("course.yaml").replacing("0A", with: "0A, 0B"), to: "course.yaml")
    #expect(try wait(for: "2", in: "hw1") && term.points(in: "hw2")["ana"] == "to grade")
    try term.write(settings, to: "course.yaml")
    #expect(try wait(for: "3", in: "hw2"))
  }

  @Test func `A private scenario that was added after grading is pointed out`() throws {
    let term = try Term(settings: RunningWorkshop.teamSettings)
    let workshop = try RunningWorkshop(term)
    try workshop.handIn("all", from: "ana")
    try term.write(
      "1A.exile: {title: exile, based_on: 1A.reelect, points: 5, faults: [isolate leader, repair]}\n",
      to: "private-scenarios.yaml")
    try workshop.handIn("1A", from: "bo")
    let warning = "hw1: 1 outdated result, because the checks have changed: ana"
    #expect(
      try term.lab("gradebook").contains(warning)
        && LabProcess.waitUntil { try workshop.warnings().contains(warning) })
  }

  @Test func `A second folder does not replace a report, and full points mean finished`() throws {
    let workshop = try RunningWorkshop(Term(settings: RunningWorkshop.teamSettings))
    for (stage, idle) in [("1B", 5), ("1A", nil), ("0A", 90_000)] {
      var report = ProgressReport(stage: stage)
      report.idleSeconds = idle
      report.problem = idle.map { _ in .init(outcome: "crashed", scenario: nil, requirement: nil) }
      try workshop.client.send(
        .progress, token: workshop.token(of: "ana"), body: JSONEncoder().encode(report))
      try #require(try workshop.row(of: "ana")["stage"] as? String == "1B")
    }
    try workshop.handIn("1A", from: "bo", for: "week1")
    try workshop.handIn("all", from: "ana", for: "week1")
    #expect(try LabProcess.waitUntil { try workshop.row(of: "ana")["state"] as? String == "done" })
    #expect(try workshop.row(of: "bo")["state"] as? String == "working")
  }

  @Test func `A guest who joins twice gets a hint, and both are merged with a student`() throws {
    let term = Term(in: try Scratch.folder())
    try term.write(RunningWorkshop.teamSettings, to: "course.yaml")
    let workshop = try RunningWorkshop(term)
    let code = try #require(workshop.greeting.firstMatch(of: /(\w{5}-\w{5}) --name/)?.1)
    let laptops = try (1...2).map { _ in Term(in: try Scratch.folder()) }
    let greetings = try zip(laptops, ["Ana Lee", "ana  lee"]).map {
      try $0.lab("join \(workshop.url) \(code) --name '\($1)'")
    }
    try #require(greetings.map { $0.contains("If that is you") } == [false, true])
    try workshop.handIn("all", from: "guest-1")
    try workshop.handIn("all", from: "guest-2", for: "hw2")
    let personalCode = try workshop.code(of: "guest-1")
    try term.enrol("id,name\n4001,Ana M. Lee\n")
    try workshop.restart()
    for guest in ["guest-1", "guest-2"] { try term.lab("gradebook rename \(guest) 4001 --reason same") }
    #expect(try LabProcess.waitUntil { try workshop.rows().map { $0["submissions"] as? Int } == [2] })
    try term.takeInAndGrade("--week week1")
    let totals = try term.totals()
    let status = try laptops[1].lab("status")
    #expect(totals == ["4001": "35"] && status.contains(/(?s)Receipt 1.*Receipt 2/), "\(totals) \(status)")
    #expect(try laptops[1].lab("join \(workshop.url) \(personalCode)").contains("(4001)"))
  }
}
