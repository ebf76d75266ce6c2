import Decisions
import Foundation
import GradebookDatabase
import Settings
import TestSupport
import Testing
import Weeks

/// Events of a term after which the instructor or a student must be told something.
struct TermInformationTests {
  /// 1A is over, and the rest is not.
  private let midterm = Term.deadlines.replacing(/2020-(10-11|09-20|09-27)/) { "2999-\($0.1)" }

  @Test func `Feedback says why an earlier deadline has no points`() throws {
    let term = try Term(settings: "hard_stop: 2 days\n" + Term.deadlines)
    try term.submit("ana", Term.broken, at: "2020-09-13 20:00")
    try term.submit("ana", at: "2020-09-18 20:00")
    try term.lab("gradebook --feedback pages")
    for page in try ["md", "html"].map({ try term.read("pages/ana-week1." + $0) }) {
      for text in [
        "1A: It did not build", "error: expected", "for 1A: your submission of 2020-09-13 20:00 counts",
        "for 1A: your submission of 2020-09-18 20:00 does not count, because it came after the hard stop at 2020-09-15 23:59",
      ] {
        #expect(page.contains(text), "\(page)")
      }
    }
    try term.lab("gradebook --feedback ko --language ko")
    #expect(try !term.read("ko/ana-week1.md").contains(/submission|hard stop|build/))
  }

  @Test func `Writing the feedback again leaves no stale page, and touches nothing else`() throws {
    let term = try Term()
    try term.submit("ana", at: "2020-09-01")
    try term.submit("bo", "1A", at: "2020-09-02")
    try term.lab("gradebook --feedback pages")
    for name in ["notes.md", "ana-week1-1A.elect.html"] { try term.write("text", to: "pages/" + name) }
    try term.lab("gradebook assign 'week1 2020-09-01/ana.tar.gz' cy --week week1")
    try term.grade("week1 2020-09-01", received: "2020-09-01")
    try term.lab("gradebook remove bo --reason left")
    try term.lab("gradebook --feedback pages --week week1")
    #expect(
      try term.files(in: "pages").filter { !$0.hasSuffix("week1.md") } == [
        "ana-week1.html", "cy-week1.html", "dee-week1.html", "notes.md",
      ])
    #expect(
      try term.read("pages/ana-week1.md").contains("nothing handed in")
        && !term.files(in: "pages").contains("bo-week1.md"))
    try term.lab("gradebook --feedback pages --by assignment")
    #expect(
      try !term.files(in: "pages").contains("cy-week1.html")
        && term.files(in: "pages").contains("cy-week1-1B.html"))
  }

  @Test func `Feedback shows no stage before its deadline`() throws {
    let term = try Term(settings: midterm)
    try term.write(SampleFiles.privateScenarioIn1C, to: "private-scenarios.yaml")
    try term.submit("ana", at: "2020-09-01")
    #expect(try term.lab("gradebook --feedback pages").contains("not yet due"))
    try term.lab("gradebook --export gradescope results --week week1")
    let page = try term.read("pages/ana-week1.md")
    #expect(
      page.contains("15 of 15 points") && page.contains("1A.elect") && page.contains("not due yet"), "\(page)"
    )
    #expect(try !page.contains("1C.") && !term.read("results/ana.json").contains("exile"))
    try term.lab("grade --release --assignment 1C --early 'for the exam' --unsandboxed")
    try term.lab("gradebook --feedback pages")
    #expect(
      try term.read("pages/ana-week1.md").contains("1C.exile")
        && !term.read("pages/ana-week1.md").contains("1B."))
  }

  @Test func `An assignment is released after its own deadline`() throws {
    let term = try Term(settings: midterm)
    try term.submit("ana", at: "2020-09-01")
    #expect(
      try term.lab("grade --release --week week1 --unsandboxed").contains(
        "not released: week1-1B, week1-1C, week1-1D"))
    #expect(try Array(term.open().gradebook.releasedStages().values) == [["1A"]])
    #expect(
      try term.lab("grade --release --assignment 1B --unsandboxed", status: 64).contains("until 2999-09-20"))
    try term.lab("gradebook extend bo 1A 2999-01-01 --reason ill")
    try term.lab("grade --release --assignment 1A --unsandboxed", status: 64)
  }

  @Test func `Canvas gets a column per assignment that is due`() throws {
    let term = try Term(settings: Term.deadlines.replacing("2020-10-11", with: "2999-10-11"))
    try term.submit("ana", "1A 1C", at: "2020-09-14 12:00")
    #expect(try term.lab("gradebook --export canvas week.csv").contains("add: --by assignment"))
    #expect(try term.read("week.csv").contains(/Section,week1 Raft\r\n/))
    try term.lab("gradebook --export canvas each.csv --week week1 --by assignment")
    let lines = try term.read("each.csv").split(separator: "\r\n")
    #expect(lines[0].hasSuffix("Section,week1 Raft: 1A,week1 Raft: 1B,week1 Raft: 1C"))
    #expect(lines[1].hasSuffix("15.00,20.00,20.00") && lines[2].hasSuffix("13.50,0.00,20.00"), "\(lines)")
  }

  @Test func `A drop after an accidental upload is printed, with the command that undoes it`() throws {
    let term = try Term(settings: "")
    try term.submit("ana", at: "2020-09-01")
    let said = try term.submit("ana", "nothing", at: "2020-09-02")
    #expect(said.contains(/! ana +week1 115 → 0.*new submission ana.tar.gz/), "\(said)")
    let command = try #require(said.firstMatch(of: /lab (gradebook choose .*)/)).1
    #expect(try term.lab(String(command)).contains("week1 0 → 115"))
    try term.submit("ana", "1A", at: "2020-09-03")
    #expect(try term.points()["ana"] == "115")
    #expect(try term.lab("gradebook choose ana week1 --undo --reason x").contains("week1 115 → 15"))
    try term.lab("gradebook choose bo week1 1 --reason x", status: 64)
  }

  @Test func `The next command reports what an interrupted one changed, once`() throws {
    let term = try Term(settings: "")
    try term.submit("ana", at: "2020-09-01")
    let open = try term.open()
    try open.gradebook.adjust(
      ["ana"], in: open.item(for: Suites.week1).scope, hundredths: -500, reason: "demo")
    #expect(try term.lab("gradebook").contains(/ana +week1 115 → 110.*demo/))
    #expect(try !term.lab("gradebook").contains("→"))
  }

  @Test(arguments: ["adjust", "set"])
  func `More points than the work has need --force`(command: String) throws {
    let term = try Term()
    #expect(try term.lab("gradebook \(command) ana week1 500 --reason x", status: 64).contains("--force"))
    try term.lab("gradebook \(command) ana week1-1A 16 --reason x", status: 64)
    try term.lab("gradebook \(command) ana week1 500 --reason x --force")
    #expect(try term.points()["ana"] == "500")
  }

  @Test func `A student without a submission has a screen and a page`() throws {
    let term = try Term()
    try term.submit("ana", at: "2020-09-01")
    #expect(
      try term.lab("gradebook bo").contains(/week1 Raft: 0 of 100, due 2020-10-11 23:59\n +nothing submitted/)
    )
    try term.lab("gradebook --feedback pages")
    #expect(try term.read("pages/bo-week1.html").contains("nothing handed in, 0 points"))
  }

  @Test func `An extension for one member of a team names the team`() throws {
    let term = try Term(settings: "teams: yes\n" + Term.deadlines)
    try term.enrol("id,team\nana,red\nbo,red\n")
    try term.submit("ana", at: "2020-09-15")
    #expect(
      try term.lab("gradebook extend ana week1 '2 days' --reason ill").contains(
        /teammates of ana: bo.*team:red/))
    #expect(try !term.lab("gradebook extend team:red week1 '2 days' --reason ill").contains("teammates"))
    #expect(try term.points()["bo"] == "115")
  }

  @Test(arguments: ["\n", "\r\n"])
  func `YAML that was pasted from a page reads like a clean file`(newline: String) throws {
    let course = Suites.all.map(CourseWeek.init)
    func read(_ text: String) throws -> CourseSettings {
      try CourseSettings(text.replacing("\n", with: newline), file: "f", course: course)
    }
    let pasted = "```yaml\n" + Term.deadlines.replacing(" ", with: "\u{A0}") + "```\n"
    #expect(try read(pasted) == read(Term.deadlines))
    #expect(#expect(throws: SettingsError.self) { try read(pasted.replacing("1B", with: "9Z")) }?.line == 9)
  }

  @Test(arguments: ["11.10.2026", "11. 10. 2026", "11.10.2026 23:59"])
  func `With dots the day comes first`(text: String) throws {
    #expect(try TypedDate.parse(text, in: .gmt) == TypedDate.parse("2026-10-11", in: .gmt))
    #expect(throws: TypingProblem.self) { try TypedDate.parse(text.replacing(".", with: "/"), in: .gmt) }
  }
}
