import Curriculum
import Decisions
import Foundation
import GradePolicy
import GradebookDatabase
import Localization
import Settings
import SharedRecords
import Submissions
import TestSupport
import Testing
import Weeks

struct CatchUpGradingTests {
  /// Submits code that passes 1A to 1C, of which 1A and 1B were provided.
  private func catchUp(_ student: String, in term: Term, keepsMarker: Bool = true) throws {
    let files = try CatchUpCode(Suites.week1, through: "1B", in: LabProcess.repository).files
    try term.upload(
      "\(student)-late/\(student).tar.gz", "1A 1B 1C \(student)",
      files: files.filter { keepsMarker || CatchUpMarker.stages(ofPath: $0.key).isEmpty })
    try term.grade("\(student)-late", received: "2020-09-22 10:00")
  }

  @Test(arguments: [Term.deadlines, "time_zone: UTC\n", "time_zone: UTC\ncounts: best\n"])
  func `Provided stages keep the student's own points, and earn no more`(settings: String) throws {
    let term = try Term(settings: settings)
    try term.submit("ana", "1A 1B=4", at: "2020-09-12 10:00")
    try catchUp("ana", in: term)
    try catchUp("bo", in: term)
    let (points, own) = (try term.points(), Suites.week1.stages[2].maxPoints)
    #expect(points["ana"] == "\(15 + 4 + own)" && points["bo"] == "\(own)")
    try term.lab("gradebook --feedback pages --week week1")
    #expect(try term.read("pages/ana-week1.md").contains("catch-up code"))
    #expect(try term.read("pages/bo-week1.md").contains("1B is catch-up code, which earns no points"))
  }

  /// The student's own submissions have 9 and then 4 points in 1B.
  @Test(
    arguments: [("latest", [1], nil), ("latest", [0], 4), ("best", [0, 1], nil), ("best", [1], nil)]
      as [(String, [Int], Int?)],
    [Grade.State.waiting, .labError])
  func `A provided stage is pending while the submission that it counts from is`(
    sample: (counts: String, ungraded: [Int], points: Int?), state: Grade.State
  ) throws {
    let term = try Term(settings: "time_zone: UTC\ncounts: \(sample.counts)\n")
    try term.submit("ana", "1A 1B=9", at: "2020-09-11 10:00")
    try term.submit("ana", "1A 1B=4", at: "2020-09-12 10:00")
    try catchUp("ana", in: term)
    let open = try term.open()
    var records = try open.gradebook.classRecords()
    for index in sample.ungraded {
      let work = ClassRecords.Work(week: "week1", digest: records.submissions[index].digest)
      records.results[work] = nil
      if state == .labError { records.labErrors.insert(work) }
    }
    let row = ClassGrades(records, settings: open.schedule.settings, weeks: open.schedule.course).rows[0]
    let grade = row.cells[0]
    #expect(grade.state == (sample.points == nil ? state : .graded))
    #expect(grade.hundredths == sample.points.map { 100 * (15 + $0 + Suites.week1.stages[2].maxPoints) })
    #expect(
      grade.notes.contains { $0.english.contains("ana.tar.gz") }
        == (grade.isPending && row.pieces[0].awaited.isEmpty))
  }

  @Test func `A student's file about followers that catch up is not a marker, and a copy of a marker is`() {
    for name in ["catch_up_followers.py", "catch_up_1D.py"] {
      #expect(CatchUpMarker.stages(ofPath: "src/raft/" + name) == [])
    }
    for ending in [".py", " (1).py", " copy.swift"] {
      #expect(CatchUpMarker.stages(ofPath: CatchUpMarker.name(for: ["1A", "1B"]) + ending) == ["1A", "1B"])
    }
  }

  @Test func `An earlier upload in the same download still counts`() throws {
    let term = try Term(settings: "time_zone: UTC\n")
    let files = try CatchUpCode(Suites.week1, through: "1A", in: LabProcess.repository).files
    try term.upload("in/HW_ana_attempt_2020-09-12-10-00-00_code.tar.gz", "1A=9")
    try term.upload("in/HW_ana_attempt_2020-09-14-10-00-00_code.tar.gz", "1A", files: files)
    try term.grade("in")
    #expect(try term.points()["ana"] == "9")
  }

  @Test func `JPlag gets the provided code as base code, once a marker shows that the class has it`() throws {
    let term = try Term()
    try term.submit("ana", "1A 1B=4", at: "2020-09-12 10:00")
    try catchUp("ana", in: term)
    try catchUp("bo", in: term, keepsMarker: false)
    try term.submit("cy", at: "2020-09-12 10:00")
    try term.lab("gradebook --jplag out --week week1")
    #expect(try term.files(in: "out/starter") == ["Sources", "catch-up-1A", "catch-up-1B"])
    #expect(try term.read("out/submissions/ana/own-1A/Sources/Raft/Code.swift") == "// 1A 1B=4")
    #expect(try term.points()["bo"] == "\(Suites.week1.stages[2].maxPoints)")
  }

  @Test func `Code that was handed out earns no points without its marker, and own code does`() throws {
    let term = try Term(settings: "time_zone: UTC\n")
    try term.lab("package --solution-through 1B")
    try catchUp("bo", in: term, keepsMarker: false)
    try term.submit("cy", "1A 1B 1C", at: "2020-09-22 10:00")
    #expect(try term.points() == ["ana": "–", "bo": "20", "cy": "55", "dee": "–"])
  }

  @Test(arguments: Suites.all.filter { $0.kind != .introduction }.map(\.week))
  func `Each stage's catch-up code is recognized without its marker, in each language`(name: String) throws {
    let week = try #require(Suites.all.first { $0.week == name })
    for suite in week.patchedEditions {
      let term = try Term(settings: "topics: [\(name)]\n")
      let stages = CatchUpCode.availableStages(of: suite, in: LabProcess.repository)
      let gradebook = try term.open().gradebook
      try gradebook.recordHandOut(of: stages, week: name)
      for (stage, student) in zip(stages, ["ana", "bo", "cy", "dee"]) {
        for (path, content) in try CatchUpCode(suite, through: stage, in: LabProcess.repository).files
        where CatchUpMarker.stages(ofPath: path).isEmpty {
          try term.write(content, to: "in/\(student)/\(name)/\(path)")
        }
      }
      try term.grade("in", for: name)
      let found = try gradebook.classRecords().catchUpStages.values.map { $0.sorted() }
      #expect(Set(found) == Set(stages.indices.map { Array(stages[...$0]) }), "\(suite.language.id)")
    }
  }

  @Test func `Packaging needs --early before the deadline, and warns while late work counts`() throws {
    let term = try Term(
      settings: "hard_stop: 3 days\n"
        + Term.deadlines.replacing("2020-09-27", with: "2090-09-27").replacing(
          "2020-10", with: "2090-10"))
    #expect(try term.lab("package --solution-through 1b").hasPrefix("Wrote catch-up-1B-swift.tar.gz"))
    #expect(
      try term.lab("package --solution-through 1C", status: 64).contains("1C: the deadline is 2090-09-27"))
    #expect(
      try !term.files(in: ".").contains("catch-up-1C-swift.tar.gz")
        && !term.open().gradebook.handedOutStages().contains("1C"))
    try term.lab("package --solution-through 1C --early")
    #expect(
      try Term(in: Scratch.folder()).lab("package --solution-through 1A", status: 64).contains(
        "your class's folder"))
    try term.lab("gradebook extend ana --assignment 1B 2090-01-01 --reason ill")
    #expect(try term.lab("package --solution-through 1B", status: 64).contains("ana has an extension"))
    #expect(try Term().lab("package --solution-through 1A").contains("late work still counts"))
    for wrong in [
      "1E", "9Z", "2E --python", "1A --output course.yaml", "1A --output catch-up-1B-swift.tar.gz",
    ] {
      try term.lab("package --solution-through " + wrong, status: 64)
    }
  }
}
