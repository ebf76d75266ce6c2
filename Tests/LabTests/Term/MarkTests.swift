import Foundation
import TestSupport
import Testing

/// Tables of marks for the report, which has 40 points.
struct MarkTests {
  private let term: Term

  init() throws { term = try Term(settings: AssignmentTests.settings) }

  @discardableResult private func importing(_ table: String, _ flags: String = "", status: Int32 = 0) throws
    -> String
  {
    try term.write(table, to: "marks.csv")
    return try term.lab("gradebook import marks.csv --assignment report " + flags, status: status)
  }

  @Test func `A mark may have an exponent`() throws {
    try importing("id,points\nana,1.75E+01\n")
    #expect(try term.points(in: "report")["ana"] == "17.5")
  }

  private func mark(in name: String = "report") throws -> String? { try term.points(in: name)["ana"] }

  @Test(arguments: [
    "Identifier,Email address,Grade,Maximum Grade\nParticipant 8,ana@x.edu,\"9,00\",\"10,00\"\n",
    "Student,ID,SIS User ID,SIS Login ID,Section,report (47)\n    Points Possible,,,,,10.00\n\"Lee, Ana\",51,ana,,,9.00\n",
    "SID,Total Score,Max Points\nana,9,10.0\n", "Username,Report [Total Pts: 10 Score] |4711\nana,9\n",
    "Username,Report Points Grade <Numeric MaxPoints:10>\nana,9\n", "id,Points (out of 10)\nana,9\n",
    "id,Score /10\nana,9\n",
    "학번,점수(10점)\nana,9\n", "id,Mark (10)\nana,9\n", "id,points\nana,9/10\n", "id,points\nana,9 out of 10\n",
  ])
  func `A table with another maximum is refused, or scaled`(table: String) throws {
    #expect(try importing(table, status: 64).contains(/out of 10, but report has 40 points.*--scale/))
    try importing(table, "--scale")
    #expect(try mark() == "36")
  }

  @Test(arguments: ["report (4712)", "Report (due 3/14)", "Points (max. 40)", "report 2"])
  func `Another number in a header is no maximum`(header: String) throws {
    try importing("id,\(header)\nana,9\n")
    #expect(try mark() == "9")
  }

  @Test func `Scaling needs a stated maximum, which a mark must not exceed`() throws {
    #expect(try importing("id,points\nana,9\n", "--scale", status: 64).contains("(out of 10)"))
    #expect(try importing("id,points\nana,11/10\n", "--scale", status: 64).contains("--force"))
    try importing("id,Grade (%)\nana,50\n", "--scale")
    #expect(try mark() == "20")
  }

  @Test func `An unchanged row changes nothing, and no row ends an excuse that was given by hand`() throws {
    try importing("id,points,comment\nana,0,missing\nbo,EX,\n")
    try term.lab("gradebook excuse ana report --reason hospital")
    try term.lab("gradebook excuse bo report --undo --reason mistake")
    #expect(try importing("id,points\nana,0\nbo,EX\ncy,18\n").contains("1 of them new"))
    #expect(try importing("id,points\nana,5\n").contains("set or excused: ana"))
    #expect(try term.points(in: "report") == ["ana": "excused", "bo": "–", "cy": "18", "dee": "–"])
  }

  @Test(arguments: ["18", "EX"]) func `A mark can be taken back, and given again`(cell: String) throws {
    try importing("id,points\nana,\(cell)\n")
    let given = try mark()
    #expect(try importing("id,points\nana,\nbo,1\n").contains(/unmark.*: ana/))
    let advice = try #require(
      term.lab("gradebook set ana report --undo --reason slip").firstMatch(of: /lab (gradebook unmark .*")/)
    ).1
    #expect(try term.lab(String(advice)).contains("→ –") && mark() == "–")
    #expect(try term.lab(String(advice)).contains("they have no mark"))
    try importing("id,points\nana,\(cell)\n")
    #expect(try mark() == given)
  }

  @Test func `Marks and decisions follow their assignment's new name, also back`() throws {
    try importing("id,points\nana,18\n")
    try term.lab("gradebook adjust ana report 2 --reason figures")
    try term.lab("gradebook rename --assignment report essay --reason x", status: 64)
    for name in ["essay", "report"] {
      try term.write(AssignmentTests.settings.replacing("report", with: name), to: "course.yaml")
      let command = try #require(term.lab("gradebook").firstMatch(of: /lab (gradebook rename .*")/)).1
      try term.lab(String(command))
      #expect(try term.lab(String(command)).contains("nothing changed"))
      #expect(try mark(in: name) == "20" && !term.lab("gradebook").contains("There are marks"))
    }
  }

  @Test func `A mark that was taken back is not reported as lost, or as the last total`() throws {
    try importing("id,points\nana,18\n")
    try term.lab("gradebook unmark ana report --reason slip")
    try term.write(AssignmentTests.settings.replacing("report", with: "essay"), to: "course.yaml")
    #expect(try !term.lab("gradebook").contains("There are marks"))
    #expect(try term.submit("ana", at: "2020-09-01", for: "hw2").contains("total – (18 before that) → 30"))
  }

  @Test func `Marks keep their proportion when the maximum changes, until they are imported again`() throws {
    try importing("id,points\nana,18\n")
    try term.lab("gradebook set bo report 40 --reason appeal")
    try term.write(AssignmentTests.settings.replacing("points: 40", with: "points: 20"), to: "course.yaml")
    try term.lab("gradebook --export canvas out.csv --assignment report")
    #expect(try term.read("out.csv").matches(of: /[0-9]+\.00/).map(\.output) == ["20.00", "9.00", "20.00"])
    try importing("id,points\nana,18\n")
    #expect(try mark() == "18")
  }

  @Test func `Moodle's exports say what Moodle does with them, and refuse another maximum`() throws {
    try importing("id,points\nana,30\nbo,EX\ncy,1\ndee,2\n")
    #expect(
      try term.lab("gradebook --export moodle out.csv --assignment report").contains(
        "Excused, and not exported"))
    try term.write(
      "Identifier,Full name,Grade,Maximum Grade,Last modified (grade)\nParticipant 1,Ana Lee,,100.00,-\n",
      to: "ws.csv")
    let command = "gradebook --export moodle out.csv --worksheet ws.csv --assignment report"
    #expect(try term.lab(command, status: 64).contains(/is 100, but report has 40 points.*--scale/))
    #expect(
      try term.lab(command + " --scale").contains("Allow updating records")
        && term.read("out.csv").contains("Ana Lee,75.00,"))
  }

  @Test func `Feedback gives the real reason for an EX, and for a file after the hard stop`() throws {
    try term.write("hard_stop: 1 day\n" + AssignmentTests.settings, to: "course.yaml")
    try importing("id,points\nana,EX\n")
    try term.submit("ana", at: "2020-10-01", for: "hw2")
    try term.lab("gradebook --feedback pages")
    #expect(try term.read("pages/ana-report.md").contains("in the table of marks"))
    #expect(try term.read("pages/ana-hw2.md").contains("handed in after the hard stop, 0 points"))
    #expect(try term.read("pages/bo-hw2.md").contains("nothing handed in"))
  }
}
