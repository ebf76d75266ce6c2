import Checkers
import Curriculum
import Decisions
import Diagnosis
import Foundation
import GradebookDatabase
import Runner
import TestSupport
import Testing
import Weeks

struct ReteachingTests {
  @Test(arguments: [
    ("Han Chan Chang Eve Tim Lin Dev", "timer changed", true), ("Tim Han", "TimVote", false),
    ("Tim Han", "timhan_2", false),
    ("Ana Ríos", "RIOS was here", false), ("김하늘", "김하늘의 노드", false),
  ])
  func `Only a whole name in the student's own text hides a diagram`(
    name: String, printed: String, isShown: Bool
  ) throws {
    let file = LabProcess.repository.appendingPathComponent("Labs/week1-raft/Pictures/1A.1.json")
    var trace = try FailureTrace(json: Data(contentsOf: file))
    trace.picture.events[0].prints = [printed]
    let requirement = try #require(
      Suites.week1.requirements.first { $0.title == trace.picture.facts.property })
    let term = try Term(roster: "id,name\ns1,\(name)\n")
    try term.submit("s1", "1A!\(requirement.id) x", at: "2020-09-10")
    let gradebook = try term.open().gradebook
    let attempt = try #require(try gradebook.classRecords().results.values.first?.first?.identity)
    let run = ReleasedRun(
      scenario: Suites.week1.stages[0].scenarios[0].id, isRepeatable: true,
      trace: try trace.json(texts: .templates))
    try gradebook.release([run], of: attempt, stages: ["1A"])
    try term.lab("gradebook --report class.html")
    #expect(try term.files(in: "class-examples").contains("week1-1A.1.html") == isShown)
  }

  @Test func `Requirements are ranked by students per assignment, and examples name nobody`() throws {
    let all = Suites.week1.requirements
    let common = try #require(all.last)
    let rare = try #require(all.first { $0.title != common.title })
    let term = try Term()
    try term.submit("dee", "1D!\(rare.id) replaced", at: "2020-09-10 10:00")
    try term.submit("dee", at: "2020-09-11 10:00")
    try term.submit(
      "cy", "1A!\(rare.id) 1D!\(rare.id) 1E!\(rare.id) 1F!\(rare.id) thrice", at: "2020-09-12 10:00")
    try term.submit("ana", "1D!\(common.id) LeeVote", at: "2020-09-12 11:00")
    try term.submit("bo", "1E!\(common.id) <script>", at: "2020-09-12 12:00")
    try term.lab("gradebook --report 'my class.html'")

    #expect(try term.files(in: "my class-examples") == ["week1-1A.html", "week1-1D.html"])
    #expect(try term.read("my class.html").contains("href=\"my%20class-examples/week1-1D.html\""))
    let page = try term.read("my class-examples/week1-1D.html")
    #expect(
      page.matches(of: /<h3>(.*)<\/h3>/).map(\.1) == [
        "2 of 4 students: \(common.title.english)", "1 of 4 students: \(rare.title.english)",
      ])
    #expect(page.contains("saw &lt;script&gt;") && !page.contains(/\b(ana|bo|cy|Lee|Kim|Park)\b/))
  }
}
