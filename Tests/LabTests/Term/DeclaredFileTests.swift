import Foundation
import TestSupport
import Testing

/// Files that say what they are, and files that are read again.
struct DeclaredFileTests {
  private func manifest(_ keys: String) -> [String: Data] { ["manifest.json": Data("{\(keys)}".utf8)] }

  private func term() throws -> Term { try Term(settings: "hard_stop: 3 days\n" + AssignmentTests.settings) }

  @Test func `lab submit records the assignment, the author and the toolchain`() throws {
    let student = try Term(settings: AssignmentTests.settings)
    try student.lab("start week1 --python")
    try student.lab("submit hw2", status: 64)
    #expect(try student.read("week1/SUBMISSION.md").contains("## Student id"))
    try student.write("## Student id\nbo\n" + SampleFiles.submissionForm, to: "week1/SUBMISSION.md")
    #expect(try student.lab("submit hw2").contains("from the student bo"))
    let text = try LabProcess.shell("tar xzOf hw2-submission.tar.gz week1/manifest.json", in: student.folder)
      .output
    let keys = try Document(text).top
    #expect(
      keys["assignment"] as? String == "hw2" && keys["stages"] as? [String] == ["1B"]
        && keys["author"] as? String == "bo")
    #expect((keys["toolchain"] as? String)?.hasPrefix("Python 3.") == true)
  }

  @Test(arguments: [
    ("ana.tar.gz", #""assignment": "old-name", "stages": ["1A", "2A"]"#),
    ("leeana_51_900_hw1-submission-1.tar.gz", ""),
    ("ana/hw1-submission (1).tar.gz", ""),
  ])
  func `Another assignment's file is held, until it is graded there or assigned here`(
    name: String, keys: String
  ) throws {
    for isRight in [false, true] {
      let term = try term()
      try term.upload("in/" + name, weeks: ["week1", "week2"], files: manifest(keys))
      try term.grade("in", for: "hw2", received: "2020-09-01")
      let held = try term.lab("gradebook held")
      #expect(
        try held.contains("packed for hw1, not for hw2") && term.points(in: "hw2")["ana"] == "held", "\(held)"
      )
      #expect(try term.points(in: "hw2")["bo"] == "–")
      if isRight { try term.lab(String(try #require(held.firstMatch(of: /count it here: +lab (.*)/)).1)) }
      try term.grade("in", for: isRight ? "hw2" : "hw1", received: "2020-09-01")
      #expect(
        try term.points(in: isRight ? "hw2" : "hw1")["ana"] == "30"
          && term.lab("gradebook held").contains("Nothing is held"))
    }
  }

  @Test func `Ignoring the wrong download leaves the right one with the same names alone`() throws {
    let term = try term()
    try term.submit("ana", at: "2020-09-01", for: "hw2")
    try term.upload("wrong/ana.tar.gz", "1A", files: manifest(#""stages": ["1A"]"#))
    try term.grade("wrong", for: "hw2", received: "2020-09-02")
    for path in ["wrong/ana.tar.gz", "wrong/ana.tar.gz", "wrong --graded"] {
      try term.lab("gradebook assign \(path) none --assignment hw2")
      #expect(try term.points(in: "hw2")["ana"] == "30")
    }
  }

  @Test func `Of a student's archives for two assignments, the right one is graded`() throws {
    let term = try term()
    try term.upload("in/ana/hw2-submission.tar.gz", at: "2020-09-01 10:00")
    try term.upload("in/ana/hw1-submission.tar.gz", "1A", at: "2020-09-02 10:00")
    #expect(
      try term.grade("in", for: "hw2").contains("packed for hw1") && term.points(in: "hw2")["ana"] == "30")
  }

  @Test func `A folder that was graded for the wrong assignment can be taken back, and put back`() throws {
    let term = try term()
    try term.submit("ana", "1A", at: "2020-09-01", for: "hw2")
    for student in ["ana", "bo"] { try term.upload("wrong/\(student).tar.gz", weeks: ["week1", "week2"]) }
    try term.grade("wrong", for: "hw2", received: "2020-09-02")
    let (command, graded) = ("gradebook assign wrong none --assignment hw2", try term.points(in: "hw2"))
    #expect(try term.lab(command, status: 64).contains(/nothing changed.*2 graded files.*--graded/))
    #expect(try term.lab(command + " --graded").contains("2 files will be ignored"))
    #expect(try Set(term.points(in: "hw2").values) == ["0"])
    try term.grade("wrong", for: "hw1", received: "2020-09-02")
    #expect(try term.points(in: "hw1")["bo"] == "30")
    try term.lab(command + " --undo")
    #expect(try term.points(in: "hw2") == graded && term.lab(command + " --undo").contains("nothing changed"))
    try term.write("", to: "other/notes.txt")
    #expect(try term.lab("gradebook assign wrong ana --assignment hw1").contains("Nothing with that path"))
    #expect(
      try term.lab("gradebook assign other none --assignment hw2").contains(
        "Nothing from other is held or graded"))
  }

  @Test(arguments: [true, false]) func `Archives in a drop folder go to their authors, or are held`(
    hasRoster: Bool
  ) throws {
    let term = try term()
    if !hasRoster { try #require(LabProcess.shell("rm gradebook.sqlite*", in: term.folder).status == 0) }
    try term.upload("drop/hw2-submission.tar.gz", files: manifest(#""author": "ana""#))
    try term.upload(
      "drop/hw2-submission (1).tar.gz", "1A", files: ["SUBMISSION.md": Data("## 학번\r\n bo \r\n".utf8)])
    try term.upload("drop/hw2-submission (2).tar.gz", "1B")
    try term.grade("drop", for: "hw2", received: "2020-09-01")
    #expect(try term.points(in: "hw2").filter { $1 != "held" } == ["ana": "30", "bo": "0"])
    try term.lab("gradebook assign 'drop/hw2-submission (2).tar.gz' cy --assignment hw2")
    try term.grade("drop", for: "hw2", received: "2020-09-01")
    #expect(try term.points(in: "hw2").filter { $1 != "0" } == ["ana": "30", "cy": "30"])
  }

  @Test func `A file with another student's name than its author's is held`() throws {
    let term = try term()
    try term.upload("in/ana.tar.gz", files: manifest(#""author": "bo""#))
    try term.upload("in/cy.tar.gz", "1B", files: manifest(#""author": "me", "stages": 7"#))
    try term.grade("in", for: "hw2", received: "2020-09-01")
    #expect(try term.lab("gradebook held").contains("from ana Ana Lee, but it names bo Bo Kim"))
    #expect(try term.points(in: "hw2")["ana"] == "held" && term.points(in: "hw2")["cy"] == "30")
  }

  @Test(arguments: [("ana.tar.gz", true), ("ana.tar.gz", false), ("leeana_51_900_w.tar.gz", true)])
  func `The same code keeps its time, unless the command corrects it`(name: String, usesTable: Bool) throws {
    let term = try term()
    try term.upload("in/" + name, at: "2020-09-30 12:00")
    func grade(_ time: String, corrects: Bool = false) throws -> String {
      try term.grade(
        "in", for: "hw2", received: usesTable ? nil : time,
        times: usesTable ? "id,submitted\nana,\(time)\n" : nil,
        correctsTimes: corrects)
    }
    _ = try name.hasPrefix("ana") ? grade("2020-09-20 12:00") : term.grade("in", for: "hw2")
    #expect(
      try grade("2020-09-25 12:00").contains("--correct-times") && term.points(in: "hw2")["ana"] == "30")
    #expect(try grade("2020-09-21 12:00", corrects: true).contains("hw2 30 → 27"))
  }

  @Test func `Earlier code that is sent again replaces later code only if it gives more`() throws {
    let term = try term()
    let steps = [("1B=4", "6"), ("all", "30"), ("1B=12", "18"), ("1B=4", "18"), ("all", "30")]
    for (day, step) in zip(1..., steps) {
      try term.submit("ana", step.0, at: "2020-09-0\(day)", for: "hw2")
      #expect(try term.points(in: "hw2")["ana"] == step.1, "day \(day)")
    }
  }

  @Test func `Brightspace's first word is a username, unless it is a given name`() throws {
    let term = try Term(roster: "id,name,username\n1,Ana Lee,alee\n2,Bo Kim,bo\n3,Cy Park,cp7\n")
    for (number, name) in ["alee Ana Lee", "Bo Smith", "cp7 Cyrus Park"].enumerated() {
      try term.upload("in/1000\(number)-2001 - \(name) - Sep 2, 2020 1035 PM/w.tar.gz")
    }
    try term.grade("in")
    #expect(try term.points() == ["1": "115", "2": "held", "3": "115"])
  }

  @Test func `Canvas's anonymous download is held with the remedy, which works`() throws {
    let term = try term()
    try term.upload("in/anon_Ab3dE_90001_w.tar.gz", at: "2020-09-01")
    try term.grade("in", for: "hw2")
    #expect(try term.lab("gradebook held").contains(/graded anonymously.*download the submissions again/))
    try term.upload("again/leeana_51_90001_w.tar.gz", at: "2020-09-01")
    try term.grade("again", for: "hw2")
    #expect(try term.points(in: "hw2") == ["ana": "30", "bo": "0", "cy": "0", "dee": "0"])
  }

  @Test func `An accepted file can be held again`() throws {
    let term = try term()
    try term.write("damaged", to: "in/ana.tar.gz")
    try term.grade("in", for: "hw2", received: "2020-09-01")
    for (flag, expected) in [("", "0"), ("--undo", "held"), ("", "0")] {
      try term.lab("gradebook accept ana hw2 \(flag) --reason x")
      try term.grade("in", for: "hw2", received: "2020-09-01")
      #expect(try term.points(in: "hw2")["ana"] == expected)
    }
  }
}
