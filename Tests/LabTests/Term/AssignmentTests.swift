import Curriculum
import Decisions
import Foundation
import GradePolicy
import GradebookDatabase
import Settings
import SharedRecords
import TestSupport
import Testing
import Weeks

/// A course whose settings name its assignments.
struct AssignmentTests {
  /// Week 1 has 40 points, week 2 has 20, and the report 40.
  static let settings = """
    time_zone: UTC
    percent_a_day: 10
    weeks:
      week1:
        stages: {1A: {points: 10}, 1B: {points: 30}, 1C: {points: 0}, 1D: {points: 0}, 1E: {points: 0}, 1F: {points: 0}}
      week2:
        stages: {\(dropped(Suites.week2.stages.dropFirst().map(\.id))), 2A: {points: 20}}
      week3:
        stages: {\(dropped(Suites.week3.stages.map(\.id)))}
      week4:
        stages: {\(dropped(Suites.week4.stages.map(\.id)))}
    assignments:
      hw1: {stages: [1A, 2A], due: 2020-09-13, title: Homework 1 (71)}
      hw2: {stages: 1b, due: 2020-09-20, max_penalty: 25%}
      report: {points: 40}

    """

  private static func dropped(_ stages: [String]) -> String {
    stages.map { "\($0): {points: 0}" }.joined(separator: ", ")
  }

  private func total(of student: String, in term: Term) throws -> Int? {
    try term.open().grades().row(of: student)?.total
  }

  @Test func `A file counts for its assignment alone, in each of its weeks, with one late penalty`() throws {
    let term = try Term(settings: "free_days: 1\n" + Self.settings)
    try term.submit("ana", at: "2020-09-15 12:00", for: "hw1")
    #expect(try term.points(in: "hw1")["ana"] == "27" && term.points(in: "hw2")["ana"] == "–")
    let gradebook = try term.open().gradebook
    let digest = try #require(gradebook.submissions(week: "week1").first).digest
    #expect(try gradebook.attempts(at: digest, week: "week1").flatMap(\.scores).map(\.stage) == ["1A"])
    // The same code again, 5 days late: the cap applies, and the first submission does not make it on time.
    try term.submit("ana", at: "2020-09-25 12:00", for: "hw2")
    try term.submit("bo", Term.broken, at: "2020-09-01", for: "hw2")
    #expect(try term.points(in: "hw2")["ana"] == "22.5" && term.points(in: "hw1")["ana"] == "27")
    try term.lab("gradebook --export canvas out.csv")
    let lines = try term.read("out.csv").split(separator: "\r\n")
    #expect(
      lines[0].hasSuffix("Section,Homework 1 (71),hw2") && lines[2].hasSuffix("27.00,22.50"),
      "\(lines)")
    try term.lab("gradebook --export csv week.csv --by week")
    #expect(try term.read("week.csv").contains("ana@x.edu,,31.50,18.00,"))
    #expect(try term.lab("gradebook assignments").contains(/hw1 +2020-09-13 23:59 +30 +1 of 4 +1A 2A/))
    try term.lab("gradebook time ana hw1 2020-09-13 --reason 'by mail'")
    #expect(try term.points(in: "hw1")["ana"] == "30" && term.points(in: "hw2")["ana"] == "22.5")
  }

  @Test func `A hold belongs to its assignment`() throws {
    let term = try Term(settings: Self.settings)
    try term.submit("ana", at: "2020-09-01", for: "hw1")
    try term.upload("in/final.tar.gz", "1B")
    try term.grade("in", for: "hw2", received: "2020-09-19")
    #expect(try term.points(in: "hw1")["bo"] == "0" && term.points(in: "hw2")["bo"] == "held")
    let command = try #require(
      term.lab("gradebook held").firstMatch(of: /lab (gradebook assign \S+ STUDENT --assignment hw2)/)
    ).1
    try term.lab(String(command.replacing("STUDENT", with: "bo")))
    try term.grade("in", for: "hw2", received: "2020-09-19")
    #expect(try term.points(in: "hw2")["bo"] == "30" && term.points(in: "hw1")["bo"] == "0")
  }

  @Test func `A held file is listed once, although its assignment has two weeks`() throws {
    let term = try Term(settings: Self.settings)
    try term.upload("in/final.tar.gz", "1A")
    try term.grade("in", for: "hw1", received: "2020-09-01")
    let held = try term.lab("gradebook held")
    #expect(
      held.contains("Held in hw1: 1 file.") && held.ranges(of: "\n  in/final.tar.gz").count == 1, "\(held)")
  }

  @Test func `Records follow their stages when an assignment is renamed`() throws {
    let term = try Term(settings: Self.settings)
    try term.submit("ana", at: "2020-09-15 12:00", for: "hw1")
    try term.lab("gradebook extend ana --assignment hw1 2 days --reason ill")
    try term.lab("gradebook adjust ana --assignment hw1 -25 --reason copied")
    try term.write(Self.settings.replacing("hw1", with: "first"), to: "course.yaml")
    #expect(try term.points(in: "first")["ana"] == "5" && total(of: "ana", in: term) == 500)
  }

  @Test func `An accommodation applies to every assignment, and an extension comes on top`() throws {
    let term = try Term(settings: Self.settings)
    try term.submit("ana", at: "2020-09-16 12:00", for: "hw1")
    try term.submit("ana", at: "2020-09-22 12:00", for: "hw2")
    #expect(
      try term.lab("gradebook accommodate ana 2 days --reason letter").contains("hw1 21 → 27, hw2 24 → 30"))
    #expect(try term.lab("gradebook extend ana hw1 '1 day' --reason ill").contains("hw1 27 → 30"))
    #expect(
      try term.lab("gradebook accommodate ana none --reason ended").contains("hw1 30 → 24, hw2 30 → 24"))
  }

  @Test func `Excused work is left out of the total`() throws {
    let term = try Term(settings: Self.settings)
    try term.submit("ana", "1A", at: "2020-09-01", for: "hw1")
    try term.submit("bo", at: "2020-09-01", for: "hw2")
    try term.lab("gradebook excuse ana hw2 --reason hospital")
    try term.lab("gradebook excuse ana report --reason hospital")
    // Only hw1 counts, with 10 of 30.
    #expect(try total(of: "ana", in: term) == 3_333)
    try term.lab("gradebook --export canvas canvas.csv --assignment hw2")
    #expect(try term.read("canvas.csv").contains(/Ana Lee.*,EX\r\n/))
    #expect(try term.lab("gradebook --export moodle moodle.csv --assignment hw2").contains("ana in hw2"))
    #expect(try term.lab("gradebook excuse ana hw2 --undo --reason back").contains("hw2 excused → 0"))
  }

  @Test func `Marks are imported whole or not at all`() throws {
    let term = try Term(settings: Self.settings)
    try term.write(
      "\u{FEFF}E-mail;Points (of 40);Comment\r\nana@x.edu;35,5;<b>clear</b>\r\nbo@x.edu;EX;\r\ncy@x.edu;;\r\n",
      to: "marks.csv")
    #expect(try term.lab("gradebook import marks.csv --assignment report").contains("2 of them new"))
    #expect(try term.lab("gradebook import marks.csv --assignment report").contains("0 of them new"))
    let before = ["ana": "35.5", "bo": "excused", "cy": "–", "dee": "–"]
    #expect(try term.points(in: "report") == before)
    for (row, problem) in [
      ("zed,1", "matches no student"), ("bo,41", "--force"), ("bo,good", "not a mark"), ("ana,2", "line 2"),
    ] {
      try term.write("id,points\nana,1\n\(row)\n", to: "bad.csv")
      let said = try term.lab("gradebook import bad.csv --assignment report", status: 64)
      #expect(said.contains("bad.csv:3") && said.contains(problem), "\(said)")
    }
    try term.lab("gradebook import marks.csv --assignment hw1", status: 64)
    try term.lab("gradebook --export csv marks.csv", status: 64)
    #expect(try term.points(in: "report") == before)
    try term.lab("gradebook --feedback pages")
    #expect(try term.read("pages/ana-report.html").contains("&lt;b&gt;clear"))
    try term.enrol("id,team\nana,red\nbo,red\n")
    try term.write("team,draft,final\nred,10,30\n", to: "teams.csv")
    try term.lab("gradebook import teams.csv --assignment report", status: 64)
    let said = try term.lab("gradebook import teams.csv --assignment report --column Final")
    #expect(said.contains("report 35.5 → 30") && said.contains("report excused → 30"), "\(said)")
  }

  @Test(arguments: [
    ("a: {stages: [9Z]}", "there is no stage"), ("a: {due: 2020-01-01}", "either"),
    ("a: {stages: [1A]}\n  b: {stages: [week1]}", "1A is in a already"), ("week2: {stages: [1A]}", "in use"),
    ("week1-1B: {stages: [1A]}", "in use"), ("a/b: {points: 1}", "cannot name"),
    ("a: {points: 1}\n  A: {points: 1}", "in use"),
    ("a: {stages: [1A], weight: 2}", "not to both"), ("a: {stages: [1C]}", "due date of its own"),
  ])
  func `A mistake in the settings is refused with its line`(text: String, reason: String) {
    let settings =
      "time_zone: UTC\nweeks:\n  week1: {weight: 1, stages: {1C: {due: 2020-01-01}}}\nassignments:\n  "
      + text.replacing("week1]", with: "1a]")
    let error = #expect(throws: SettingsError.self) {
      try CourseSettings(settings, file: "f", course: Suites.all.map(CourseWeek.init))
    }
    #expect(error?.words.contains(reason) == true && error?.line ?? 0 >= 5, "\(error?.description ?? "")")
  }

  @Test func `A student sees the assignments, and packs one for the grader`() throws {
    let term = try Term(settings: Self.settings.replacing("2020", with: "2999"))
    let student = try Term()
    try student.write(
      LabProcess.run("package", "--print-settings", in: term.folder).output, to: "course.yaml")
    try student.lab("start week1")
    #expect(
      try student.lab("status").contains(
        /hw1 1A 2A +0\/30 .*\n.*hw2 1B +0\/30 .*\n.*report +–\/40 *\n.*lab submit hw1/))
    #expect(try student.lab("submit hw1", status: 64).contains("lab start week2"))
    try student.lab("start week2")
    for week in ["week1", "week2"] {
      try student.write(SampleFiles.submissionForm, to: week + "/SUBMISSION.md")
    }
    #expect(try student.lab("submit week1").contains("lab submit hw1"))
    try student.lab("submit --assignment hw1")
    try term.write(
      Data(contentsOf: URL(fileURLWithPath: student.path("hw1-submission.tar.gz"))),
      to: "in/bo/hw1-submission.tar.gz")
    try term.grade("in", for: "hw1", received: "2020-01-01")
    let submissions = try term.open().gradebook.classRecords().submissions
    #expect(submissions.map { "\($0.student) \($0.scope.stages ?? [])" } == [#"bo ["1A"]"#, #"bo ["2A"]"#])
    #expect(!submissions.flatMap(\.dropped).contains { $0.contains("Sources") })
  }
}
