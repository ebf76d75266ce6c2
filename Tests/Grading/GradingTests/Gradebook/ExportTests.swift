import Exports
import Foundation
import GradePolicy
import GradebookDatabase
import Localization
import Settings
import TestSupport
import Testing

/// In week1, s1 has 20 - 0.5, s2 has 10 less 2 × 10 %, s3 waits to be graded, s4 handed in nothing and has 0.
@Suite("Exports, read back as their targets read them")
struct ExportTests {
  @Test("Canvas finds students by their SIS ID, assignments by title, and the points of each")
  func canvas() throws {
    let exported = try SampleClass.grades(SampleClass.gradebook()).withoutEmptyCells(hasExcuses: true) {
      $0.name
    }.canvas()

    var course = CanvasCourse(
      students: ["s1": 11, "s2": 12, "s3": 13, "s4": 14], assignments: [4711: "Key-value store"])
    try course.importGradebook(exported.text)
    #expect(course.unknown.isEmpty)
    #expect(course.pointsPossible == ["week1 Raft": 20])
    #expect(course.grades == ["week1 Raft": [11: "19.50", 12: "8.00", 14: "0.00"]])
    #expect(exported.text.hasPrefix("Student,ID,"))
  }

  @Test("Moodle's gradebook gets a column a week, and no row where there is no grade")
  func moodle() throws {
    let grades = try SampleClass.grades(SampleClass.gradebook()).withoutEmptyCells(hasExcuses: false) {
      $0.name
    }
    let rows = try commaSeparatedRows(grades.moodle().text)
    #expect(rows[0] == ["ID number", "Full name", "Email address", "week1 Raft"])
    #expect(rows.dropFirst().map { $0[3] } == ["19.50", "8.00", "0.00"])
    #expect(rows[1][2] == "ana@example.org")
  }

  @Test("Moodle's worksheet comes back with the grades filled in, strangers and other columns as they were")
  func worksheet() throws {
    let sheet = """
      Identifier,"Full name","Email address",Status,Grade,"Maximum Grade","Last modified (grade)","Feedback comments"
      "Participant 41","Ana Lee",ANA@example.org,"Submitted, late",,20.00,-,"well, done"
      "Participant 42",김민수,kim@example.org,Submitted,3.00,20.00,-,
      "Participant 43",Stranger,who@example.org,Submitted,4.00,20.00,-,
      "Participant 44","Chris ""CJ"" Jones",other@example.org,,,20.00,-,
      """
    let grades = try SampleClass.grades(SampleClass.gradebook())
    let exported = try MoodleWorksheet(Data(sheet.utf8), name: "sheet.csv")
      .filled(with: grades, item: SampleClass.week1)
    var assignment = MoodleAssignment(most: 20, grades: [42: 3])
    try assignment.upload(exported.text)
    // An empty grade is passed over: what stood there stays.
    #expect(assignment.grades == [41: 19.5, 42: 3, 43: 4, 44: 0])
    #expect(exported.warnings.contains { $0.contains("who@example.org") })
    #expect(try commaSeparatedRows(exported.text)[1][7] == "well, done")
    let error = #expect(throws: SettingsError.self) {
      try MoodleWorksheet(Data("Kennung,Bewertung\n".utf8), name: "sheet.csv")
    }
    #expect(error?.description.contains("language to English") == true)
  }

  @Test("a student without a name is not taken for whomever Moodle's worksheet has no ID number of")
  func nameless() throws {
    let gradebook = try SampleClass.gradebook()
    try gradebook.enrol([Student(id: "s5")])
    let sheet = """
      Identifier,"Full name","ID number",Grade,"Last modified (grade)"
      "Participant 45",Stranger,,4.00,-
      """
    let exported = try MoodleWorksheet(Data(sheet.utf8), name: "sheet.csv")
      .filled(with: SampleClass.grades(gradebook), item: SampleClass.week1)
    #expect(try commaSeparatedRows(exported.text)[1][3] == "4.00")
  }

  @Test("nbgrader's table has its columns, and score is the raw score less the penalty")
  func nbgrader() throws {
    let rows = try commaSeparatedRows(SampleClass.grades(SampleClass.gradebook()).nbgrader().text)
    #expect(
      rows[0].joined(separator: ",")
        == "assignment,duedate,timestamp,student_id,last_name,first_name,email,raw_score,late_submission_penalty,score,max_score"
    )
    #expect(rows.count == 1 + 3)
    let late = try #require(rows.first { $0[3] == "s2" })
    #expect(late[2] == "1970-01-02 01:00:00")
    #expect(late[7...] == ["10.00", "2.00", "8.00", "20.00"])
    #expect(!rows.contains { $0[3] == "s3" })
    for row in rows.dropFirst() {
      #expect(try max(0, #require(Double(row[7])) - #require(Double(row[8]))) == Double(row[9]))
    }
    #expect(rows[1][4...5] == ["Lee", "Ana"])
    #expect(rows.first { $0[3] == "s4" }?[4...5] == ["Jones", "Chris \"CJ\""])
  }

  @Test("no cell of any table begins like a formula, but for numbers")
  func formulas() throws {
    let grades = try SampleClass.grades(SampleClass.gradebook())
    for exported in [grades.canvas(), grades.moodle(), grades.nbgrader(), grades.commaSeparated()] {
      for cell in try commaSeparatedRows(exported.text).joined() where Double(cell) == nil && cell != "-" {
        #expect(!"=+-@\t\r".contains(cell.first ?? " "), "\(cell)")
      }
    }
    #expect(try commaSeparatedRows(grades.commaSeparated().text)[2][1] == "'=HYPERLINK(\"x\")")
  }

  @Test("Gradescope's results have the keys and kinds of its specification, and the whole grade as score")
  func gradescope() throws {
    let data = try feedback("s2").gradescope()
    let document = try #require(try JSONSerialization.jsonObject(with: data) as? [String: Any])
    let known: Set = [
      "score", "execution_time", "output", "output_format", "test_output_format", "test_name_format",
      "visibility",
      "stdout_visibility", "extra_data", "tests", "leaderboard",
    ]
    #expect(Set(document.keys).isSubset(of: known))
    #expect(document["score"] as? Double == 8)
    #expect((document["output"] as? String)?.contains("2 × 10 %") == true)
    let tests = try #require(document["tests"] as? [[String: Any]])
    let knownInTests: Set = [
      "score", "max_score", "status", "name", "name_format", "number", "output", "output_format", "tags",
      "visibility", "extra_data",
    ]
    for test in tests {
      #expect(Set(test.keys).isSubset(of: knownInTests))
      #expect(["passed", "failed"].contains(test["status"] as? String))
      #expect(
        ["hidden", "after_due_date", "after_published", "visible"].contains(test["visibility"] as? String))
      #expect(["text", "html", "simple_format", "md", "ansi"].contains(test["output_format"] as? String))
    }
    #expect(tests.map { $0["score"] as? Int } == [10, 0])
  }

  @Test("Autolab gets one line with the points of each stage")
  func autolab() throws {
    let line = try feedback("s2").autolab()
    #expect(!line.contains("\n"))
    let document = try #require(try JSONSerialization.jsonObject(with: Data(line.utf8)) as? [String: Any])
    #expect(document["scores"] as? [String: Int] == ["1A": 10, "1B": 0])
    #expect(document["scoreboard"] as? [Int] == [10, 0, 10])
  }

  @Test("the JSON document tells every part of every grade, and null for what is not known")
  func json() throws {
    let text = try SampleClass.grades(SampleClass.gradebook()).json().text
    let document = try #require(try JSONSerialization.jsonObject(with: Data(text.utf8)) as? [String: Any])
    #expect(document["schema"] as? Int == 1)
    let students = try #require(document["students"] as? [[String: Any]])
    let weeks = students.compactMap { ($0["weeks"] as? [[String: Any]])?.first }
    #expect(weeks.map { $0["state"] as? String } == ["graded", "graded", "waiting", "notSubmitted"])
    #expect(weeks.map { $0["points"] as? Double } == [19.5, 8, nil, 0])
    #expect(weeks[2]["points"] is NSNull)
    for week in weeks where week["points"] is Double {
      let parts = try #require(week["parts"] as? [[String: Any]])
      #expect(parts.reduce(0) { $0 + ($1["points"] as? Double ?? .nan) } == week["points"] as? Double)
    }
  }

  @Test(
    "each submission in the document of lab grade has the keys that lab test's document has, and its student")
  func gradingDocument() throws {
    let gradebook = try SampleClass.gradebook()
    var document = GradingDocument(week: "week1")
    document.add(
      student: "s2", digest: "d2", week: "week1", try gradebook.attempts(at: "d2", week: "week1").last)
    document.add(student: "s3", digest: "d3", week: "week1", nil)
    let data = Data(try document.json().utf8)
    let top = try #require(try JSONSerialization.jsonObject(with: data) as? [String: Any])
    #expect(Set(top.keys) == ["schema", "week", "labVersion", "submissions"])
    let submissions = try #require(top["submissions"] as? [[String: Any]])
    let documented = try Self.keysOfTestDocument()
    for submission in submissions {
      #expect(Set(submission.keys) == documented["The document"]?.union(["student", "digest", "attempt"]))
    }
    #expect(submissions.map { $0["outcome"] as? String } == ["failed", "labError"])
    #expect(submissions.map { $0["points"] as? Int } == [10, 0])
    let stages = try #require(submissions[0]["stages"] as? [[String: Any]])
    #expect(stages.map { $0["outcome"] as? String } == ["passed", "failed"])
    for stage in stages {
      #expect(Set(stage.keys) == documented["A stage"])
      for scenario in try #require(stage["scenarios"] as? [[String: Any]]) {
        #expect(Set(scenario.keys) == documented["A scenario"])
        #expect(scenario["failingSeed"] is NSNull)
      }
    }
  }

  /// The keys in the tables of `test-json.md`, by their headings.
  private static func keysOfTestDocument() throws -> [String: Set<String>] {
    let repository = LabProcess.repository
    let file = repository.appendingPathComponent("Labs/Manual/Reference/test-json.md")
    var keys: [String: Set<String>] = [:]
    for section in try String(contentsOf: file, encoding: .utf8).components(separatedBy: "\n## ") {
      let lines = section.split(separator: "\n")
      keys[String(lines[0])] = Set(
        lines.filter { $0.hasPrefix("| `") }.map { String($0.split(separator: "`")[1]) })
    }
    return keys
  }

  // MARK: What students see

  @Test("a run that was released is told in full, with what brings it back and its picture")
  func released() throws {
    let run = StudentFeedback.FailingRun(
      words: "One vote per term: <n2>", command: "lab test 1B.crash --seed 0x4d --seeds 1",
      page: "s 2#-1B.crash.html")
    for told in Feedback.allCases {
      let feedback = try feedback("s2", told, runs: ["1B.crash": run])
      for form in [try feedback.page(), feedback.markdown()] {
        #expect(form.contains("lab test 1B.crash --seed 0x4d --seeds 1"))
        #expect(form.contains("s%202%23-1B.crash.html"))
        #expect(!form.contains("<n2>"))
      }
    }
  }

  private func feedback(
    _ student: String, _ told: Feedback = .property, runs: [String: StudentFeedback.FailingRun] = [:]
  ) throws -> StudentFeedback {
    let gradebook = try SampleClass.gradebook()
    var settings = SampleClass.settings()
    settings.weeks["week1"]?.feedback = told
    let grades = try SampleClass.grades(gradebook, settings)
    let row = try #require(grades.row(of: student))
    let scores = try gradebook.countingScores(week: "week1")[row.cells[0].submission?.digest ?? ""] ?? []
    return StudentFeedback(grades, row: row, item: SampleClass.week1, scores: scores, runs: runs)
  }

  @Test("students are told as much as the settings allow, in every form, and never a seed")
  func told() throws {
    let seed = SampleClass.failingSeed
    for told in Feedback.allCases {
      let feedback = try feedback("s2", told)
      let forms = [
        try feedback.page(), feedback.markdown(), String(decoding: try feedback.gradescope(), as: UTF8.self),
      ]
      for form in forms {
        #expect(form.contains("1B.crash") == (told != .nothing))
        #expect(form.contains("One vote per term") == (told != .nothing))
        #expect(form.contains("n2 voted") == (told == .full))
        #expect(!form.contains(String(seed, radix: 16)) && !form.contains("\(seed)"))
        #expect(form.contains("8 of 20"))
      }
    }
  }

  @Test("nobody's words become markup")
  func markup() throws {
    let feedback = try feedback("s2", .full)
    #expect(try !feedback.page().contains("<script>") && !feedback.page().contains("Log <b>"))
    #expect(!feedback.markdown().contains("<script>"))
    let gradebook = try SampleClass.gradebook()
    let grades = try SampleClass.grades(gradebook)
    let scores = try gradebook.countingScores(week: "week1")
    let page = try ClassPage(
      grades,
      statistics: grades.columns.indices.map { ScenarioStatistics(grades, column: $0, scores: scores) }
    ).html()
    #expect(page.contains("=HYPERLINK(&quot;x&quot;)"))
    #expect(page.contains("1B.crash"))
  }

  // MARK: JPlag

  @Test("JPlag gets a folder a submission with its files, the starter apart, and nothing of others")
  func plagiarism() throws {
    let gradebook = try SampleClass.gradebook()
    let folder = FileManager.default.temporaryDirectory.appendingPathComponent("jplag-\(UUID())")
    let export = PlagiarismFolder(folder: folder)
    let starter = ["Sources/Raft/Raft.swift": Data("start".utf8)]
    let grades = try SampleClass.grades(gradebook)
    let week = SampleClass.week1
    let (count, commands) = try export.write(grades, item: week, from: gradebook, starter: starter)
    #expect(count == 3)
    #expect(
      commands == ["java -jar jplag.jar -l swift -bc \(folder.path)/starter \(folder.path)/submissions"])
    let submissions = folder.appendingPathComponent("submissions")
    #expect(
      try FileManager.default.contentsOfDirectory(atPath: submissions.path).sorted() == ["s1", "s2", "s3"])
    let file = submissions.appendingPathComponent("s2/Sources/Raft/Raft.swift")
    #expect(try String(contentsOf: file, encoding: .utf8) == "// d2")
    #expect(throws: GradebookError.self) {
      try export.write(grades, item: week, from: gradebook, starter: starter)
    }
  }
}
