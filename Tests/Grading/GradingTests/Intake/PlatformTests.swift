import Exports
import Foundation
import GradePolicy
import GradebookDatabase
import Intake
import Rosters
import Settings
import Testing

/// What a platform wrote outranks what a student typed.
struct PlatformTests {
  private static let roster = """
    id,name,email,canvas_user_id,team
    20270001,Anna Lee,alee@example.edu,5101,team_3
    20270002,Bo Kim,bkim@example.edu,5102,team_3
    20270003,Cy Park,c_park@example.edu,5103,7
    """
  private static let worksheet = """
    Identifier,Full name,Email address,Group,Grade,Last modified (submission),Last modified (grade)
    Participant 11,Anna Lee,a@x.edu,Team Red,,"Monday, 5 October 2020, 10:00 PM",-
    Participant 12,Bo Kim,b@x.edu,Team Red,,"Monday, 5 October 2020, 10:00 PM",-
    Participant 13,Cy Park,c@x.edu,Team Blue,,"Monday, 5 October 2020, 11:00 PM",-
    """
  private static let teams = "teams: yes\n" + ClassFolder.lateRules

  private func times(in course: ClassFolder) throws -> [String] {
    try course.gradebook.submissions(week: "week1").map {
      "\($0.student) \(ReceivedTime(of: $0).description(in: course.settings.timeZone))"
    }.sorted()
  }

  @Test(arguments: [
    ("Raft_bkim_attempt_2020-12-21-22-10-11_20270003.tar.gz", "20270002 2020-12-21 22:10 (Blackboard)"),
    ("HW_1_c_park_attempt_2020-12-21-09-10-11_a_1_2_b.zip", "20270003 2020-12-21 09:10 (Blackboard)"),
    (
      "과제_20270001_시도_2020-12-21-09-10-11_x_bkim_attempt_2020-01-01-00-00-00.zip",
      "20270001 2020-12-21 09:10 (Blackboard)"
    ),
    ("35244-46138 - Anna Lee - Dec 21, 2020 919 PM/w.tar.gz", "20270001 2020-12-21 21:19 (Brightspace)"),
    (
      "135245-246138 - Bo Kim - Dec 21, 2020 1205 AM - 20270003 - w.zip",
      "20270002 2020-12-21 00:05 (Brightspace)"
    ),
    ("20270003-1 - bkim - B. K. - 21 December 2020 2119/", "20270002 2020-12-21 21:19 (Brightspace)"),
  ])
  func `A name from Blackboard or Brightspace gives the owner and the time`(name: String, expected: String)
    throws
  {
    let course = try ClassFolder(roster: Self.roster)
    try course.handIn(name)
    try course.grade(received: ClassFolder.onTime)
    #expect(try times(in: course) == [expected])
  }

  @Test func `The last attempt counts, and Blackboard's receipts are no submissions`() throws {
    let course = try ClassFolder(roster: Self.roster)
    // Alone, these names would fit Canvas too.
    for (time, code) in [("10-11", "first"), ("10-40", "second")] {
      try course.handIn("Lab_1_20270001_attempt_2020-12-19-22-\(time)_w.zip", code: code)
      try course.write("Lab_1_20270001_attempt_2020-12-19-22-\(time).txt", [120])
    }
    try course.handIn("Lab_1_bkim_attempt_2020-12-22-10-00-00_w.zip", code: "late")
    try course.grade()
    #expect(try course.counting() == ["20270001": "second", "20270002": "late"])
    #expect(try course.points()["20270002"] == "80" && course.summary() == "")
  }

  @Test(arguments: [
    ["parkcy_LATE_5103_9_attempt_2020-12-01-00-00-00_w.zip", "leeanna_5101_7_w.zip"],
    ["Raft_20270003_attempt_2020-12-01-00-00-00_w.zip", "20270001.zip"],
  ])
  func `A student who imitates another platform's name gets no earlier time`(names: [String]) throws {
    let course = try ClassFolder(roster: Self.roster)
    for name in names { try course.handIn(name, at: ClassFolder.download) }
    try course.grade()
    #expect(try course.points()["20270003"] == "held" && course.counting()["20270003"] == names[0])
  }

  @Test func `An unknown username is held, whatever the student's part says`() throws {
    let course = try ClassFolder(roster: Self.roster)
    try course.handIn("Raft_zed_attempt_2020-12-19-22-10-11_20270003.zip")
    try course.grade()
    #expect(try course.counting() == [:] && course.summary().contains("username"))
  }

  @Test(arguments: [true, false])
  func `The number in a Moodle group's folder is not a participant's`(hasGroups: Bool) throws {
    let worksheet = hasGroups ? Self.worksheet : Self.worksheet.replacing("Group", with: "Status")
    let course = try ClassFolder(roster: worksheet, settings: Self.teams)
    try course.handIn("Team Red_13_assignsubmission_file/w.tar.gz", code: "red")
    try course.grade(times: worksheet)
    #expect(try course.counting() == (hasGroups ? ["a@x.edu": "red", "b@x.edu": "red"] : [:]))
    #expect(try course.gradebook.holds().count == (hasGroups ? 0 : 1))
  }

  @Test func `A participant is found although the roster spells the name differently`() throws {
    let course = try ClassFolder(roster: "id,name,email\n1,박씨,c@x.edu\n")
    try course.handIn("Cy Park_13_assignsubmission_file/w.tar.gz", code: "cy")
    try course.grade(times: Self.worksheet)
    #expect(try course.counting() == ["1": "cy"])
  }

  @Test func `A Canvas group's name may end in a number, or be one`() throws {
    let course = try ClassFolder(roster: Self.roster, settings: Self.teams)
    try course.handIn("team_3_5101_90003_w.tar.gz", at: ClassFolder.download)
    try course.handIn("7_LATE_5103_90004_w.tar.gz", at: ClassFolder.download)
    try course.grade()
    #expect(try course.points() == ["20270001": "100", "20270002": "100", "20270003": "held"])
    #expect(try times(in: course).last?.contains("Canvas: late") == true)
  }

  @Test(arguments: ["그룹", "모둠"])
  func `Moodle's Korean worksheet has times and teams, and can be filled in`(group: String) throws {
    let worksheet = """
      식별자,"전체 이름","이메일 주소",상태,\(group),성적,"최대 성적","마지막 수정됨(제출)","마지막 수정됨(성적)"
      참가자77,김하늘,h@x.edu,x,빨강,,100.00,"월요일, 21 12월 2020, 11:59 오후",-
      참가자78,이바다,b@x.edu,x,빨강,,100.00,"월요일, 21 12월 2020, 11:59 오후",-
      """
    let course = try ClassFolder(roster: worksheet, settings: Self.teams)
    try course.handIn("빨강_5_assignsubmission_file/w.tar.gz")
    try course.grade(times: worksheet)
    let grades = try course.grades()
    let filled = try MoodleWorksheet(Data(worksheet.utf8), name: "ws.csv").filled(
      with: grades, item: grades.columns[0])
    #expect(filled.text.matches(of: /빨강,90.00,100.00/).count == 2, "\(filled.text)")
  }

  @Test func `Brightspace's grade export is a roster`() throws {
    let text = "OrgDefinedId,Username,Last Name,First Name,End-of-Line Indicator\n#007,#alee,Lee,Anna,#\n"
    let student = try Roster(Data(text.utf8), name: "r.csv").students[0]
    #expect(student.id == "007" && student.otherIDs[.login] == "alee")
  }
}
