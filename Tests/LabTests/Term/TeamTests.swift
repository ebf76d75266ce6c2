import Decisions
import Foundation
import GradebookDatabase
import TestSupport
import Testing

/// Teams belong to assignments.
struct TeamTests {
  private static let first =
    "id,name,team\nana,Ana Lee,red\nbo,Bo Kim,red\ncy,Cy Park,blue\ndee,Dee Ho,blue\n"
  private static let second = "id,team\nbo,blue\ncy,red\n"

  private func term() throws -> Term {
    try Term(settings: "teams: yes\n" + AssignmentTests.settings, roster: Self.first)
  }

  private func members(of team: String, in assignment: String, _ term: Term) throws -> [String] {
    let open = try term.open()
    return try open.students("team:" + team, in: open.assignment(assignment)).map(\.id)
  }

  @Test func `A late file counts for its assignment's team, and the roster says where new teams apply`()
    throws
  {
    let term = try term()
    try term.submit("dee", at: "2020-09-13 12:00", for: "hw1")
    let said = try term.enrol(Self.second, as: "second.csv")
    #expect(said.contains("apply to hw2, report") && said.contains("not apply to hw1"), "\(said)")
    #expect(said.contains("already due: hw2"), "\(said)")
    try term.submit("ana", at: "2020-09-14 12:00", for: "hw1")
    try term.submit("ana", at: "2020-09-14 12:00", for: "hw2")
    #expect(try term.points(in: "hw1") == ["ana": "27", "bo": "27", "cy": "30", "dee": "30"])
    #expect(try term.points(in: "hw2") == ["ana": "30", "bo": "0", "cy": "30", "dee": "0"])
    try term.lab("gradebook extend team:red hw1 '1 day' --reason outage")
    #expect(try term.points(in: "hw1")["bo"] == "30")
    #expect(
      try term.lab("gradebook adjust team:red week1 1 --reason x", status: 64).contains("different members"))
  }

  @Test func `Teams that are named for an assignment change only that one, and can be changed back`() throws {
    let term = try term()
    try term.submit("ana", at: "2020-09-01", for: "hw1")
    for (table, partner) in [(Self.second, "cy"), (Self.first, "bo")] {
      try term.write(table, to: "fix.csv")
      #expect(try term.lab("gradebook roster fix.csv --assignment hw1").contains("repeat lab grade for hw1"))
      try term.grade("hw1 2020-09-01", for: "hw1", received: "2020-09-01")
      #expect(try term.points(in: "hw1").filter { $1 == "30" }.keys.sorted() == ["ana", partner])
      #expect(try members(of: "red", in: "hw2", term) == ["ana", "bo"])
    }
    #expect(try term.enrol("id,team\nanna,red\n", for: "hw2").contains("check these ids: anna"))
    try term.write("id,name\nana,Ana Lee\n", to: "names.csv")
    #expect(try term.lab("gradebook roster names.csv --assignment hw1", status: 64).contains("no column"))
    #expect(try term.lab("gradebook roster fix.csv --assignment hw9", status: 64).contains("no assignment"))
  }

  @Test func `Adding the first roster again, with another student, keeps the newer teams`() throws {
    let term = try term()
    try term.write(Self.first, to: "all.csv")
    try term.lab("gradebook roster all.csv")
    try term.enrol(Self.second, as: "second.csv")
    try term.write(Self.first + "eli,Eli Roe,green\n", to: "all.csv")
    #expect(try term.lab("gradebook roster all.csv").contains("earlier teams for bo, cy"))
    #expect(
      try members(of: "red", in: "hw2", term) == ["ana", "cy"]
        && members(of: "green", in: "hw2", term) == ["eli"])
    try term.lab("gradebook roster all.csv --update-teams")
    #expect(try members(of: "red", in: "hw2", term) == ["ana", "bo"])
  }

  @Test func `Students who join later bring their own teams, but join none that has submitted`() throws {
    let term = try term()
    try term.submit("ana", at: "2020-09-01", for: "hw1")
    try term.enrol("id,team\neli,green\nfay,green\ngus,red\n", as: "section-b.csv")
    #expect(try members(of: "green", in: "hw1", term) == ["eli", "fay"])
    #expect(
      try members(of: "red", in: "hw1", term) == ["ana", "bo"]
        && members(of: "red", in: "hw2", term).count == 3)
  }

  @Test func `A file for a week whose assignments have different teams is held`() throws {
    let term = try term()
    try term.enrol(Self.second, as: "second.csv", for: "hw2")
    try term.submit("ana", at: "2020-09-01", for: "week1")
    #expect(try term.lab("gradebook held").contains("hw1, hw2, whose teams differ"))
    #expect(try Set(term.points(in: "hw2").values) == ["held"])
  }

  @Test(arguments: [true, false])
  func `Marks by team ask who the members were, and print them`(wereEarlier: Bool) throws {
    let term = try term()
    try term.enrol(Self.second, as: "second.csv")
    try term.write("team,points\nred,40\nblue,8\n", to: "marks.csv")
    let command = "gradebook import marks.csv --assignment report"
    #expect(try term.lab(command, status: 64).contains(/(?s)red: ana Ana Lee, cy Cy Park.*--current-teams/))
    if wereEarlier { try term.enrol(Self.first, for: "report") }
    let said = try term.lab(command + (wereEarlier ? "" : " --current-teams"))
    #expect(
      said.contains(wereEarlier ? "red: ana Ana Lee, bo Bo Kim" : "red: ana Ana Lee, cy Cy Park"), "\(said)")
    let points = try term.points(in: "report")
    #expect(points["bo"] == (wereEarlier ? "40" : "8"))
    try term.enrol("id,team\nana,blue\ndee,red\n", as: "third.csv")
    #expect(try term.lab(command).contains("0 of them new") && term.points(in: "report") == points)
  }

  @Test func `A student who joins a section is told apart from those who got its extension`() throws {
    let term = try Term(roster: "id,section\nana,A\nbo,B\ncy,B\ndee,A\n")
    try term.lab("gradebook extend section:B week1 '2 days' --reason storm")
    try term.lab("gradebook extend ana week1 '1 day' --reason flu")
    let said = try term.enrol("id,section\ndee,B\neli,B\nfay,A\n")
    #expect(
      said.contains(/section B has an extension for week1 \(storm\).*: dee, eli\. .*section:B/), "\(said)")
    #expect(!said.contains("flu"))
  }
}
