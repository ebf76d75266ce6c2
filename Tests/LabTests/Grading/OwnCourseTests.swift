import Curriculum
import Decisions
import Foundation
import GradePolicy
import GradebookDatabase
import Intake
import Runner
import SharedRecords
import TestSupport
import Testing
import Weeks

/// A course with a dropped stage, changed points, two deadlines in a week, weights and a team, from the outside.
struct OwnCourseTests {
  private let folder = FileManager.default.temporaryDirectory.appendingPathComponent("lab-own-\(UUID())")

  /// A submission that names a team, and the stages in which every scenario passes.
  private func handIn(_ student: String, at time: String, passing stages: Set<String>, team: String = "")
    throws
  {
    let place = "\(time.prefix(10))/\(student)"
    try write("// \(stages.sorted()) \(student)", to: "\(place)/Sources/Raft/Raft.swift")
    try write("## Team\r\n\r\n\(team)\r\n", to: "\(place)/SUBMISSION.md")
    let open = try OpenGradebook(book(), suites: Suites.all, warns: false)
    var terms = GradingTerms(
      Suites.week1, key: try open.gradebook.seedKey(week: "week1"), seeds: 1, isSandboxed: false,
      settings: SampleFiles.settings,
      reason: "test")
    terms.program = LabProcess.executable.path
    var options = IntakeOptions(settings: open.settings.settings)
    options.received = try open.date(time)
    let intake = try ClassIntake.run(
      [folder.appendingPathComponent(place).path], terms: terms, options: options, into: open.gradebook)
    let digest = try #require(intake.received.first).digest
    let attempt = try open.gradebook.begin(terms.attempt(at: digest)).required()
    for stage in Suites.week1.stages {
      for scenario in stage.scenarios {
        let result = ScenarioResult(
          scenario: scenario, outcome: stages.contains(stage.id) ? .passed : .notImplemented)
        try open.gradebook.record(ScenarioRecord(result, in: stage), attempt: attempt)
      }
    }
    try open.gradebook.finish(attempt, AttemptEnd(outcome: "failed"))
  }

  private func book(_ name: String = "gradebook.sqlite", who: String = "prof") throws -> Gradebook {
    try Gradebook(file: folder.appendingPathComponent(name).path, who: who)
  }

  private func write(_ text: String, to path: String) throws {
    let file = folder.appendingPathComponent(path)
    try FileManager.default.createDirectory(
      at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
    try Data(text.utf8).write(to: file)
  }

  private func read(_ path: String) throws -> String {
    try String(contentsOf: folder.appendingPathComponent(path), encoding: .utf8)
  }

  @discardableResult private func lab(_ arguments: String...) throws -> String {
    let result = try LabProcess(arguments, in: folder).wait()
    #expect(result.status == 0, "\(result.errors)")
    return result.errors + result.output
  }

  private func points() throws -> [String] {
    try OpenGradebook(book(), suites: Suites.all, warns: false).grades().rows.map(\.cells[0].shortWords)
  }

  /// Of week 1's 80 points:
  /// - ana and bo, a team, pass 1A at its deadline and break it later: 30 + 20 + 30, and 10 bonus = 90. Total 60 × 90/80 = 67.5.
  /// - cy passes 1A only in a submission that is 9 days late for it, and 2 for the rest: 30 × 0.1 + 20 × 0.8 = 19. Total 14.25.
  /// - dee is named by cy, but has her own work: 30. Total 22.5.
  private func makeClass() throws {
    try write(SampleFiles.settings, to: "course.yaml")
    try write("id,name,section\nana,Ana Lee,A\nbo,Bo Kim,A\ncy,Cy Park,B\ndee,Dee Ho,B\n", to: "class.csv")
    try lab("gradebook", "roster", "class.csv")
    try handIn("ana", at: "2020-03-08 20:00", passing: ["1A"], team: "ana, bo")
    try handIn("dee", at: "2020-03-08 21:00", passing: ["1A", "1D"])
    try handIn("ana", at: "2020-03-15 20:00", passing: ["1B", "1C", "1D", "1E"], team: "- Bo Kim")
    try handIn("cy", at: "2020-03-17 20:00", passing: ["1A", "1B"], team: "dee")
  }

  @Test func `The gradebook and every export have the totals computed by hand`() throws {
    try makeClass()
    let screen = try lab("gradebook")
    for row in [
      /ana Ana Lee +90 .* 67\.5\n/, /bo Bo Kim +90 .* 67\.5\n/, /cy Cy Park +19 .* 14\.25\n/,
      /dee Dee Ho +30 .* 22\.5\n/, /of +80\s/,
    ] {
      #expect(screen.contains(row), "\(screen)")
    }
    let explained = try lab("gradebook", "cy")
    #expect(explained.contains(/-27 +for 1A: 8 days 20 h late: 9 × 10 % of 30/), "\(explained)")

    for format in ["csv", "canvas", "moodle", "nbgrader", "json"] {
      try lab("gradebook", "--export", format, format + ".out")
    }
    #expect(try read("csv.out").contains("cy,Cy Park,,B,19.00,,,,14.25"))
    #expect(try read("canvas.out").contains(",,,,,80.00\r\n"))
    #expect(try read("canvas.out").contains("Bo Kim,,bo,bo,A,90.00"))
    #expect(try read("moodle.out").contains("cy,Cy Park,,19.00"))
    #expect(try read("nbgrader.out").contains(",cy,Park,Cy,,50.00,31.00,19.00,80.00"))
    let students = try #require(try Document(read("json.out")).top["students"] as? [[String: Any]])
    #expect(students.map { $0["points"] as? Double } == [67.5, 67.5, 14.25, 22.5])

    for format in ["autolab", "gradescope"] {
      try lab("gradebook", "--week", "week1", "--export", format, format)
    }
    #expect(try read("autolab/bo.json").contains(#""scores":{"1A":30,"1B":20,"1C":30,"1E":10}"#))
    let gradescope = try Document(read("gradescope/bo.json")).top
    #expect(gradescope["score"] as? Double == 90)
    let tests = try #require(gradescope["tests"] as? [[String: Any]])
    #expect(abs(tests.compactMap { $0["score"] as? Double }.reduce(0, +) - 90) < 0.1)
  }

  @Test func `The pages mark a bonus, set ids apart and group what is not implemented`() throws {
    try makeClass()
    try lab("gradebook", "--feedback", "pages")
    try lab("gradebook", "--report", "report.html")
    let page = try read("pages/dee-week1.html")
    #expect(page.contains("key-value service (bonus stage)</h2>") && page.contains("<code>1A.elect</code>"))
    #expect(page.ranges(of: "not implemented").count == 3 && !page.contains("1D"))
    #expect(try read("pages/dee-week1.md").ranges(of: "not implemented").count == 3)
    #expect(
      try read("report.html").contains(
        "<td><code>1E</code></td><td>A linearizable key-value service (bonus)</td>"))
  }

  @Test(arguments: ["csv", "json"])
  func `Week 0 and the elective are exported only if the settings list them`(format: String) throws {
    try makeClass()
    for settings in ["", SampleFiles.settings] {
      try write(settings, to: "course.yaml")
      try lab("gradebook", "--export", format, "without")
      #expect(try !read("without").contains(/(?i)week ?0|lost reply|byzantine/))
    }
    try write("weeks:\n  week1:\n  byzantine:\n", to: "course.yaml")
    try lab("gradebook", "--export", format, "with")
    #expect(try read("with").contains(/(?i)byzantine/) && !read("with").contains(/(?i)week ?0|lost reply/))
  }

  @Test func `A change of the settings is shown once and logged`() throws {
    try makeClass()
    try write(SampleFiles.settings.replacing("1B: {points: 20}", with: "1B: {points: 40}"), to: "course.yaml")
    let first = try lab("gradebook")
    #expect(first.contains("week1 has 100 points; before: 80"))
    #expect(first.contains(/ana .*week1 90 → 110, total 67\.5 → 66\s/), "\(first)")
    #expect(try !lab("gradebook").contains("has changed"))
    #expect(try lab("gradebook", "log", "cy").contains("week1: 19 → 35"))
    try write(SampleFiles.settings, to: "course.yaml")
    #expect(try lab("gradebook").contains("110 → 90"))
  }

  @Test func `A section or the class gets an adjustment or an extension`() throws {
    try makeClass()
    try lab("gradebook", "adjust", "section:b", "week1", "2", "--reason", "outage")
    #expect(try points() == ["90", "90", "21", "32"])
    // This moves both of cy's deadlines: 30 × 0.3 + 20 + 2.
    try lab("gradebook", "extend", "cy", "week1", "2 days", "--reason", "ill")
    #expect(
      try lab("gradebook", "extend", "all", "week1", "1 day", "--reason", "outage").contains(
        "longer extension: cy"))
    #expect(try points() == ["90", "90", "31", "32"])
    // A date between the deadlines extends the first alone, and the second keeps its 2 days: 30 × 0.5 + 20 + 2.
    try lab("gradebook", "extend", "cy", "week1", "2020-03-12", "--reason", "ill")
    #expect(try points()[2] == "37")
    try lab("gradebook", "extend", "cy", "week1-1B", "none", "--reason", "only 1A")
    #expect(try points()[2] == "33")
    let wrong = try LabProcess.run(
      "gradebook", "adjust", "section:C", "week1", "1", "--reason", "x", in: folder)
    #expect(wrong.status == 64 && wrong.errors.contains("The roster has: A, B"))
  }

  @Test func `An assistant's adjustments are merged once, and the rest is named`() throws {
    try makeClass()
    try FileManager.default.createDirectory(
      at: folder.appendingPathComponent("results"), withIntermediateDirectories: true)
    let copy = try LabProcess(
      ["gradebook.sqlite", ".backup ta.sqlite"], in: folder,
      executable: URL(fileURLWithPath: "/usr/bin/sqlite3"))
    #expect(copy.wait().status == 0)
    let assistant = try book("ta.sqlite", who: "ta")
    for _ in 1...2 {
      try assistant.adjust(["dee"], in: Scope(week: "week1"), hundredths: 150, reason: "demo")
      usleep(2_000)
    }
    try assistant.adjust(["dee"], in: Scope(week: "week2"), hundredths: 100, reason: "demo")
    try assistant.extend(
      ["cy"], in: Scope(week: "week1"), dueMilliseconds: nil, seconds: 2 * 86_400, words: "later",
      reason: "ill")
    try assistant.setRemoved(true, student: Student(id: "bo"), reason: "left")

    #expect(
      try lab("grade", "--merge", "results", "--week", "week1").contains(
        "Adjustments and extensions were left out"))
    let said = try lab("grade", "--merge", "ta.sqlite", "--week", "week1")
    #expect(
      said.contains("2 adjustments, 1 extension") && said.contains("left out: removed bo")
        && said.contains("--week week2"))
    #expect(
      try lab("grade", "--merge", "ta.sqlite", "--week", "week1").contains("0 adjustments, 0 extensions"))
    #expect(try points() == ["90", "90", "29", "33"])
    #expect(try lab("gradebook", "dee").contains("demo (ta)"))
  }

  @Test func `A teammate who is not on the roster holds the file`() throws {
    try makeClass()
    try write("// new", to: "new/dee/Sources/Raft/Raft.swift")
    try write("\u{FEFF}## 팀\ndee, 20269999\n", to: "new/dee/SUBMISSION.md")
    let said = try LabProcess.run("grade", "new", "--week", "week1", "--dry-run", in: folder)
    #expect(said.output.contains("names the teammate \"20269999\""), "\(said.output)")
  }

  @Test func `Canvas's export of a group set gives the teams`() throws {
    try makeClass()
    try write(
      "name,canvas_user_id,user_id,login_id,sections,group_name,canvas_group_id,group_id\n"
        + "\"Park, Cy\",71,cy,cpark,B,Red,5,\n\"Ho, Dee\",72,dee,dho,B,Red,5,\n", to: "groups.csv")
    try lab("gradebook", "roster", "groups.csv")
    try lab("gradebook", "adjust", "team:Red", "week1", "1", "--reason", "talk")
    #expect(try points() == ["90", "90", "20", "31"])
  }
}
