import Exports
import Foundation
import GradebookDatabase
import Intake
import Rosters
import Testing

@Suite("Whose file it is")
struct OwnerTests {
  private static let roster = """
    id,name,email,github_username
    20271001,김하늘,haneul@example.edu,sky-dev
    20271002,이바다,,dev
    270004,Jean-Luc van Dam,jl@example.edu,
    2026-17,Anna Lée,alee@example.edu,
    5,Ines Marie Dufour,,
    """
  private static let namesakes = [
    "김민수_5101_90003_week1-submission.tar.gz", "김민수_5102_90002_week1-submission.tar.gz",
  ]

  @Test(arguments: [
    ("20271001_김하늘.zip", "20271001"), ("김하늘(20271001).zip", "20271001"), ("week1_20271001.zip", "20271001"),
    ("20271001김하늘.tgz", "20271001"), ("hw20271001.zip", "20271001"), ("이바다_20271001.zip", "20271001"),
    ("하늘 김_77_assignsubmission_file/", "20271001"), ("김하늘_1_assignsubmission_file_a.zip", "20271001"),
    ("김하늘".decomposedStringWithCanonicalMapping + "_week1.zip", "20271001"), ("00270004.zip", "270004"),
    ("raft-lab-sky-dev/", "20271001"), ("haneul@example.edu.zip", "20271001"), ("alee.bundle", "2026-17"),
    ("2026-17_WEEK1-submission.tgz", "2026-17"), ("Anna Lee.zip", "2026-17"), ("5-week1.zip", "5"),
    ("leeanna_991_67890_week1.zip", "2026-17"), ("vandamjeanluc_77_88_week1-submission.tar.gz", "270004"),
    ("x_270004_67890_week1-2.zip", "270004"), ("20271001-week1-submission.tar (1).gz", "20271001"),
    ("김하늘_7_8_week1-submission.tar-1.gz", "20271001"), ("20271001/week1-submission.tar (2).gz", "20271001"),
  ])
  func `A name identifies its owner`(name: String, id: String) throws {
    let course = try ClassFolder(roster: Self.roster)
    try course.handIn(name, code: "work")
    try course.grade()
    #expect(try course.counting() == [id: "work"])
    #expect(try course.summary() == "")
  }

  @Test(arguments: [
    ("dufourines_506_9006_x.tar.gz", ["5"]), ("20279999_김하늘.zip", ["20271001"]), ("final_5.zip", ["5"]),
    ("raft-lab-new-dev/", ["20271002"]), ("20271001_20271002.zip", ["20271001", "20271002"]),
    ("evilone_7_8_2026-17_1_2_a.zip", ["2026-17"]), ("somebody.zip", []),
    ("Evil One_7_assignsubmission_file_Anna Lee_8_assignsubmission_file_a.zip", []),
  ])
  func `An uncertain owner is held, with the likely ones`(name: String, likely: [String]) throws {
    let course = try ClassFolder(roster: Self.roster)
    try course.handIn(name)
    try course.grade()
    #expect(try course.counting() == [:])
    #expect(try course.gradebook.holds().map(\.students) == [likely])
    #expect(try Set(course.points().values) == ["held"], "nobody gets 0 while the file may be theirs")
    #expect(try course.summary().contains("lab gradebook assign"))
  }

  @Test func `An id outranks a name`() throws {
    let course = try ClassFolder(roster: "id,name\n5101,김민수A\n5102,김민수\n")
    for name in Self.namesakes { try course.handIn(name) }
    try course.grade()
    #expect(try course.counting() == ["5101": Self.namesakes[0], "5102": Self.namesakes[1]])
  }

  @Test func `A mistyped id does not replace another student's file`() throws {
    let course = try ClassFolder(roster: Self.roster)
    try course.handIn("20271001_김하늘.zip")
    try course.handIn("20271001_이바다.zip", at: "2020-12-20 12:00")
    try course.grade()
    #expect(try course.counting() == ["20271001": "20271001_김하늘.zip"])
    #expect(try course.gradebook.holds().map(\.students) == [["20271002"]])
  }

  @Test func `A namesake who is not on the roster replaces nobody's file`() throws {
    let course = try ClassFolder(roster: "id,name\n5102,김민수\n")
    for name in Self.namesakes { try course.handIn(name) }
    try course.grade()
    #expect(try course.counting() == ["5102": Self.namesakes[1]])
    #expect(try course.points() == ["5102": "100"])
    #expect(try course.gradebook.holds().map(\.reason) == ["no student has the Canvas id 5101"])
  }

  @Test(arguments: ["id,name\n1,김민수\n2,김민수\n", "id,name\n1,김민수\n"])
  func `Namesakes are held until the roster has Canvas ids`(roster: String) throws {
    let course = try ClassFolder(roster: roster)
    for name in Self.namesakes { try course.handIn(name) }
    try course.grade()
    let ids = try course.gradebook.students().map(\.id)
    #expect(try course.gradebook.holds().map(\.students) == [ids, ids])
    #expect(try course.summary().contains("ambiguous"))
    try course.enrol(
      "Student,ID,SIS User ID,SIS Login ID,Section\n\"김, 민수\",5102,1,a,\n\"김, 민수\",5101,2,b,\n")
    try course.grade()
    #expect(try course.counting() == ["1": Self.namesakes[1], "2": Self.namesakes[0]])
    #expect(try course.summary() == "")
    let rows = try commaSeparatedRows(course.grades().canvas().text)
    #expect(rows.dropFirst(2).map { Array($0[1...3]) } == [["5102", "1", "a"], ["5101", "2", "b"]])
  }

  @Test func `An assignment is remembered, and takes a file from the wrong student`() throws {
    let course = try ClassFolder(roster: Self.roster)
    try course.handIn("이바다.zip")
    try course.handIn("final.zip")
    try course.grade()
    try course.assign("final.zip", to: ["5"])
    try course.assign("이바다.zip", to: ["270004"])
    #expect(try course.points()["5"] == "held")
    for _ in 1...2 {
      try course.grade()
      #expect(try course.counting() == ["5": "final.zip", "270004": "이바다.zip"])
      #expect(try course.points()["20271002"] == "0")
    }
    try course.handIn("final.zip", code: "another student's")
    try course.grade()
    #expect(try course.counting()["5"] == "final.zip")
    try course.assign("final.zip", to: [])
    try course.grade()
    #expect(try course.summary() == "")
  }

  @Test func `Renaming a held file resolves it, and deleting it does not`() throws {
    let course = try ClassFolder(roster: Self.roster)
    for name in ["a.zip", "b.zip"] { try course.handIn(name) }
    try course.grade()
    for name in ["a.zip", "b.zip"] { try course.remove(name) }
    try course.handIn("20271001.zip", code: "a.zip")
    try course.grade()
    #expect(try course.gradebook.holds().map { $0.path.suffix(5) } == ["b.zip"])
    try course.assign("b.zip", to: [])
    #expect(try course.points()["5"] == "0")
  }

  @Test(arguments: [ClassFolder.onTime, "2020-12-20 12:00"])
  func `The repeated download is the newer file`(time: String) throws {
    let course = try ClassFolder(roster: Self.roster)
    try course.handIn("20271001.zip")
    try course.handIn("20271001 (1).zip", at: time)
    try course.grade()
    #expect(try course.counting() == ["20271001": "20271001 (1).zip"])
  }

  @Test func `Two different files of the same time are held`() throws {
    let course = try ClassFolder(roster: Self.roster)
    for name in ["20271001.zip", "20271001_final.zip"] { try course.handIn(name) }
    try course.grade()
    #expect(try course.points()["20271001"] == "held")
    try course.assign("20271001_final.zip", to: ["20271001"])
    try course.grade()
    #expect(try course.counting() == ["20271001": "20271001_final.zip"])
    #expect(try course.summary() == "")
  }

  @Test(arguments: [
    "20271001_20271002.zip", "raft_20271001_20271002_final.zip", "team7_5101_9001_week1.zip", "Team 7.zip",
  ])
  func `A team's file counts for each member where teams are allowed`(name: String) throws {
    let roster =
      "name,canvas_user_id,user_id,group_name\n김하늘,5101,20271001,Team 7\n이바다,5102,20271002,Team 7\nBo,5103,3,\n"
    let course = try ClassFolder(roster: roster, settings: "teams: yes\n" + ClassFolder.lateRules)
    try course.handIn(name)
    try course.grade()
    #expect(try course.points() == ["20271001": "100", "20271002": "100", "3": "0"])
  }

  @Test func `A Canvas group whose members are unknown is held`() throws {
    let course = try ClassFolder(
      roster: "id,name\n5101,김하늘\n5102,이바다\n", settings: "teams: yes\n" + ClassFolder.lateRules)
    try course.handIn("team7_5101_9001_week1.zip")
    try course.grade()
    #expect(try course.points() == ["5101": "held", "5102": "held"])
  }

  @Test func `Moodle's online text and a report beside the code are ignored, and alone they are held`() throws
  {
    let course = try ClassFolder(roster: Self.roster)
    try course.handIn("김하늘_77_assignsubmission_file/week1-submission.tar.gz", code: "work")
    try course.write("김하늘_77_assignsubmission_onlinetext/onlinetext.html", Array("<p>".utf8))
    try course.handIn("leeanna_9_10_week1.zip")
    try course.write("leeanna_9_11_screenshots.zip", HandMadeArchive.zip([ZipEntry("a.png", "x")]))
    try course.write("20271002.pdf", Array("%PDF".utf8))
    try course.grade()
    #expect(try course.counting() == ["20271001": "work", "2026-17": "leeanna_9_10_week1.zip"])
    #expect(try course.gradebook.holds().map(\.students) == [["20271002"]])
    #expect(course.report?.remarks.contains { $0.contains("onlinetext") } == false)
  }

  @Test func `Rosters add up, and a removed student stays removed`() throws {
    let course = try ClassFolder(roster: "id,name,email,section\n1,Ana,ana@example.edu,A\n")
    try course.enrol("id,name,section\n2,Bo,B\n")
    try course.enrol("Identifier,Full name,Email address\nParticipant 77,Ana,ANA@example.edu\n")
    #expect(
      try course.gradebook.students().map(\.details) == ["Ana, ANA@example.edu, A, moodle 77", "Bo, B"])
    try course.gradebook.setRemoved(true, student: course.gradebook.students()[1], reason: "left")
    #expect(try course.enrol("id,name\n2,Bo\n").contains { $0.contains("removed earlier") })
    try course.handIn("2.zip")
    try course.grade()
    #expect(try course.points().keys.sorted() == ["1"])
    #expect(try course.summary() == "")
    #expect(throws: Roster.Trouble.self) { try course.enrol("id,name,email\n1,Cy,cy@example.edu\n") }
  }

  @Test func `Without a roster the name of the file is the student`() throws {
    let course = try ClassFolder()
    for name in ["anna-week1.tar.gz", "bob/", "leeanna_1_2_a.zip", "cy/week1-submission.tar.gz"] {
      try course.handIn(name)
    }
    try course.grade()
    #expect(try course.counting().keys.sorted() == ["anna", "bob", "cy", "leeanna_1"])
  }

  @Test func `Gradescope's metadata names the submitters and the time`() throws {
    let course = try ClassFolder(roster: Self.roster)
    let metadata = """
      ---
      submission_11:
        :submitters:
        - &one
          :name: Anna Lee
          :sid: '2026-17'
        - :name: 'Hong
            :sid: 5
            x'
          :sid: 00270004
        :created_at: 2020-12-21 17:34:00.861687000 Z
        :results:
          output: |-
            :sid: 5
      "submission_12": {":submitters": [{":name": !binary "6rmA7ZWY64qY", ":email": haneul@example.edu}], ":created_at": 2020-12-20 06:59:30.5 -08:00}
      """
    try course.write("submission_metadata.yml", Array(metadata.utf8))
    for name in ["submission_11/", "submission_12/"] { try course.handIn(name, at: ClassFolder.download) }
    try course.grade()
    #expect(
      try course.points() == ["2026-17": "80", "270004": "80", "20271001": "100", "20271002": "0", "5": "0"])
  }
}
