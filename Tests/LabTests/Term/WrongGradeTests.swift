import Foundation
import TestSupport
import Testing

/// Events of a term that must not give a wrong grade.
struct WrongGradeTests {
  private func teams(_ names: String...) -> String {
    "id,team\n" + zip(["ana", "bo", "cy", "dee"], names).map { "\($0),\($1)\n" }.joined()
  }

  @Test func `A second extension keeps the first, and so does one for the class`() throws {
    let term = try Term(settings: "hard_stop: 2 days\n" + Term.deadlines)
    try term.submit("ana", at: "2020-09-17 12:00")
    #expect(try term.points()["ana"] == "100")
    #expect(try term.lab("gradebook extend ana week1 2020-09-17 --reason ill").contains("week1 100 → 115"))
    for command in [
      "ana week1 2020-10-13", "all week1 2020-09-29", "all --assignment 1C '1 day'", "ana week1-1A '1 day'",
    ] {
      try term.lab("gradebook extend \(command) --reason more")
      #expect(try term.points()["ana"] == "115", "\(command)")
    }
    #expect(try term.lab("gradebook extend ana week1-1A none --reason mistake").contains("week1 115 → 100"))
  }

  @Test func `An extension does not let a worse submission count, or take free days from other work`() throws
  {
    let term = try Term(settings: "hard_stop: 2 days\nfree_days: 2\n" + Term.deadlines)
    try term.submit("ana", at: "2020-10-11 12:00", for: "week1-1D")
    try term.submit("ana", Term.broken, at: "2020-10-14 12:00", for: "week1-1D")
    try term.submit("bo", at: "2020-09-17 12:00", for: "week1-1A")
    try term.submit("bo", at: "2020-09-22 12:00", for: "week1-1B")
    let before = try (term.points(in: "week1-1D"), term.points(in: "week1-1B"))
    try term.lab("gradebook extend ana week1-1D '3 days' --reason ill")
    try term.lab("gradebook extend bo week1-1A '2 days' --reason ill")
    #expect(try (term.points(in: "week1-1D"), term.points(in: "week1-1B")) == before)
    #expect(try term.points(in: "week1-1A")["bo"] == "12")
  }

  @Test(arguments: [("1A 1B 1C=14", "105.08"), ("all", "109.4")])
  func `The hold for a late file from Canvas names that file, and its command changes that file`(
    code: String, points: String
  ) throws {
    let term = try Term(roster: "id,name,canvas_user_id\nana,Ana Lee,5101\n")
    try term.write(SampleFiles.privateScenarioIn1C, to: "private-scenarios.yaml")
    for (file, code, downloaded) in [
      ("a/leeana_5101_900", "1A 1B", "2020-09-14"), ("b/leeana_LATE_5101_901", code, "2020-09-30"),
      ("c/leeana_5101_902", "all", "2020-10-12"),
    ] {
      try term.upload(file + "_w.tar.gz", code, at: downloaded)
      try term.grade(String(file.prefix(1)))
    }
    let held = try term.lab("gradebook held")
    #expect(held.contains("leeana_LATE_5101_901") && !held.contains("5101_902"), "\(held)")
    let command = try #require(held.firstMatch(of: /lab (gradebook time .*)/)).1
    for _ in 1...2 { try term.lab(String(command.replacing("YYYY-MM-DD HH:MM", with: "2020-09-28 10:00"))) }
    // 1C is a day late, and the rest is on time.
    #expect(try term.points() == ["ana": points])
  }

  @Test func `A file for a later deadline on Canvas holds an earlier one that has no file of its own`() throws
  {
    let term = try Term(roster: "id,name,canvas_user_id\nana,Ana Lee,5101\n")
    for (file, code, downloaded) in [
      ("a/leeana_5101_900", "1A", "2020-09-14"), ("b/leeana_5101_901", "all", "2020-09-28"),
    ] {
      try term.upload(file + "_w.tar.gz", code, at: downloaded)
      try term.grade(String(file.prefix(1)))
    }
    #expect(
      try term.points(in: "week1-1B") == ["ana": "held"] && term.points(in: "week1-1C") == ["ana": "20"])
  }

  @Test func `A submission keeps its team when a roster changes the teams`() throws {
    let term = try Term(
      settings: "teams: yes\n" + Term.deadlines, roster: teams("red", "red", "blue", "blue"))
    try term.lab("gradebook roster")
    try term.enrol(Term.roster.replacing(",team", with: ",remark"))
    try term.upload("in/ana.tar.gz")
    try term.upload("in/blue.tar.gz", "1A")
    try term.grade("in", received: "2020-09-01")
    let before = ["ana": "115", "bo": "115", "cy": "15", "dee": "15"]
    #expect(try term.points() == before)
    #expect(try term.enrol(teams("red", "blue", "red", "blue")).contains("bo red → blue"))
    #expect(try term.grade("in", received: "2020-09-01").contains("--update-teams"))
    #expect(try term.points() == before)
    let said = try term.grade("in", received: "2020-09-01", updatesTeams: true)
    #expect(try term.points() == ["ana": "115", "bo": "15", "cy": "115", "dee": "15"])
    #expect(said.contains(/bo .*week1 115 → 15.*belongs to/), "\(said)")
  }

  @Test(arguments: ["N/A", "none", "#N/A", "–", "No team", "없음", "TBD", "0"])
  func `A word for no team makes no team, and the roster says so`(word: String) throws {
    let term = try Term(settings: "teams: yes\n" + Term.deadlines)
    #expect(try term.enrol(teams(word, word)).contains("read as \"no team\": \(word)"))
    try term.submit("ana", at: "2020-09-01")
    #expect(try term.points()["bo"] == "0")
  }

  @Test func `An empty team cell ends a membership, and a roster without the column does not`() throws {
    let term = try Term(settings: "teams: yes\n" + Term.deadlines)
    try term.enrol(teams("red", "red", "red"))
    try term.enrol("id,section\nbo,B\n")
    try term.enrol(teams("red", "red", ""))
    try term.submit("ana", at: "2020-09-01")
    #expect(try term.points() == ["ana": "115", "bo": "115", "cy": "0", "dee": "0"])
  }

  @Test func `Grading stops when a private scenario is missing`() throws {
    let term = try Term()
    try term.write(SampleFiles.privateScenarios, to: "private-scenarios.yaml")
    try term.submit("ana", at: "2020-09-01")
    let before = try term.points()
    try FileManager.default.moveItem(
      atPath: term.path("private-scenarios.yaml"), toPath: term.path("old.yaml"))
    try term.upload("in/bo.tar.gz")
    for command in ["in --week week1", "in --assignment 1A", "--release --week week1"] {
      let said = try term.lab("grade \(command) --unsandboxed", status: 64)
      #expect(said.contains("private-scenarios.yaml") && said.contains("1A.exile"), "\(said)")
    }
    #expect(try term.points()["ana"] == "outdated" && term.points(in: "week1-1B")["ana"] == "20")
    // Another assignment never had that scenario.
    try term.submit("bo", at: "2020-09-01", for: "week1-1B")
    try term.shell("mv old.yaml private-scenarios.yaml")
    #expect(try term.points()["ana"] == before["ana"] && before["ana"] == "111.25")
  }

  @Test func `A roster with a corrected id asks, and one command changes the id`() throws {
    let term = try Term()
    try term.submit("ana", at: "2020-09-15 12:00")
    try term.lab("gradebook adjust ana week1 -5 --reason demo")
    try term.lab("gradebook extend ana 1A '1 day' --reason ill")
    try term.write("id,name,email\nanna,Ana Lee,ANA@x.edu\n", to: "new.csv")
    let asked = try term.lab("gradebook roster new.csv", status: 64)
    let command = try #require(asked.firstMatch(of: /lab (gradebook rename .*")/)).1
    for _ in 1...2 { #expect(try !term.lab(String(command)).contains("→")) }
    try term.lab("gradebook roster new.csv")
    // The earlier download and the earlier roster still mean this student.
    try term.enrol(Term.roster)
    #expect(try !term.grade("week1 2020-09-15 12:00", received: "2020-09-15 12:00").contains("→"))
    #expect(try term.points() == ["anna": "108.5", "bo": "0", "cy": "0", "dee": "0"])
    try term.lab("gradebook --export moodle out.csv --week week1")
    #expect(try term.read("out.csv").ranges(of: /(?i)ana@x.edu/).count == 1)
    #expect(try term.lab("gradebook log anna").contains("demo"))
    // The old id is free for its real owner, who inherits nothing.
    try term.enrol("id,name,email\nana,Ana Other,other@x.edu\n")
    #expect(try term.points()["ana"] == "0" && term.points()["anna"] == "108.5")
    try term.lab("gradebook rename anna bo --reason typo", status: 64)
  }

  @Test func `An id can be changed back`() throws {
    let term = try Term()
    try term.submit("ana", at: "2020-09-01")
    for ids in ["ana anna", "anna ana"] { try term.lab("gradebook rename \(ids) --reason typo") }
    #expect(try term.points() == ["ana": "115", "bo": "0", "cy": "0", "dee": "0"])
  }

  @Test func `A grade that was set stays`() throws {
    let term = try Term()
    try term.submit("ana", "1A", at: "2020-09-01")
    #expect(
      try term.lab("gradebook adjust ana week1 -15 --reason copied").contains("lab gradebook set ana week1 0")
    )
    try term.lab("gradebook set ana week1 0 --reason misconduct")
    try term.submit("ana", at: "2020-09-02")
    #expect(try term.lab("gradebook adjust all week1 2 --reason outage").contains("set or excused: ana"))
    #expect(try term.points()["ana"] == "0")
    #expect(try term.lab("gradebook set ana week1 --undo --reason appeal").contains("week1 0 → 102"))
    try term.lab("gradebook set ana week1 33.33 --reason appeal")
    #expect(try term.points()["ana"] == "33.33")
  }
}
