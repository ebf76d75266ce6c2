import Decisions
import Foundation
import GradebookDatabase
import Platform
import TestSupport
import Testing
import WorkshopAPI

@Suite(.needsSandbox)
struct ProvisionalResultTests {
  /// Its grading takes minutes, and a few seeds do not.
  private static let slow: String = "sum(range(1_500_000))"

  private func send(_ statement: String, as student: String, to workshop: RunningWorkshop) throws
    -> PythonCourse
  {
    let course = try PythonCourse("week0")
    try course.insert(statement, before: "context.persist(", in: "src/cafe/server.py")
    try workshop.lab("join", workshop.url, workshop.code(of: student), in: course.folder)
    try RunningWorkshop.fillInForm(of: "week0", in: course.folder)
    try workshop.lab("submit", "week0", "--send", in: course.folder)
    return course
  }

  private func hasStatus(_ text: String, in course: PythonCourse) throws -> Bool {
    try LabProcess.waitUntil(seconds: 120, stepMicroseconds: 500_000) {
      try course.lab("status").output.contains(text)
    }
  }

  @Test func `A provisional result comes while the grader is busy, and is no grade`() throws {
    let settings = "results: at_once\nweeks: {week0: {}}\n"
    let term = try Term(settings: settings, roster: "id,name\nana,Ana\nben,Ben\n")
    try FixedSeeds.installKeys(in: term.folder)
    let workshop = try RunningWorkshop(term, options: ["--jobs", "1"])
    let ana = try send(Self.slow, as: "ana", to: workshop)
    let ben = try send("self.orders.append('extra')", as: "ben", to: workshop)
    #expect(try hasStatus("Provisional, not a grade: 5 of 5 scenarios", in: ana))
    #expect(try hasStatus("To see the first failure: lab test 0", in: ben))
    let server = workshop.process.pid
    let priorities = ProcessTree.members(under: server).map {
      getpriority(Int32(PRIO_PROCESS.rawValue), id_t($0))
    }
    #expect(priorities.max() == min(19, priorities[0] + 10))
    let token = try workshop.token(of: "ben")
    func result() throws -> WorkResult? {
      try workshop.client.send(.results, token: token).decoded(ParticipantResults.self).work.first
    }
    #expect(try result()?.state == .waiting && result()?.points == nil)
    #expect(try term.open().gradebook.classRecords().results.isEmpty)

    try term.write(settings.replacing("at_once", with: "after_release"), to: "course.yaml")
    #expect(try LabProcess.waitUntil { try result()?.state == .withheld })
    #expect(try result()?.provisional == nil)
  }
}
