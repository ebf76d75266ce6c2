import Foundation
import GradebookDatabase
import TestSupport
import Testing

/// The gradebooks that releases wrote.
struct ReleasedDataTests {
  private func firstWeek(in file: URL) throws -> [NSDictionary] {
    let students = try #require(
      Document(String(contentsOf: file, encoding: .utf8)).top["students"] as? [[String: Any]])
    return try students.map { student in
      let week = try #require((student["weeks"] as? [[String: Any]])?.first)
      return NSDictionary(dictionary: week.filter { !["held", "timeSource", "outdated"].contains($0.key) })
    }
  }

  @Test(arguments: ["0.1.0-330e7f4", "0.1.0-800d5aa", "0.1.0-1873d537", "0.4.0", "0.5.0", "0.6.0"])
  func `A gradebook whose log was never checkpointed opens whole`(release: String) throws {
    let exports = try [false, true].map { hasLog in
      let term = Term(in: try ReleasedData.instructorFolder(of: release))
      if hasLog { try ReleasedData.moveIntoLog(term.path("gradebook.sqlite")) }
      try term.lab("gradebook --export csv now.csv")
      #expect(try !term.files(in: ".").contains("gradebook.sqlite-wal"))
      return try term.read("now.csv")
    }
    #expect(exports[0] == exports[1] && exports[0].contains(".00"))
  }

  @Test func `The gradebook with topics keeps its points`() throws {
    let term = Term(in: try ReleasedData.instructorFolder(of: "0.6.0"))
    #expect(try !term.lab("gradebook --export csv now.csv").contains("→"))
    #expect(try term.read("now.csv") == term.read("expected.csv"))
    #expect(try Gradebook(reading: term.path("gradebook.sqlite")).faults() == [])
  }

  @Test func `A decision from an earlier release keeps the stages that it was about`() throws {
    let term = Term(in: try ReleasedData.instructorFolder(of: "0.6.0"))
    try term.write(
      term.read("course.yaml").replacing("tickets, GA", with: "tickets, GA, GB").replacing(
        "[tickets]", with: "[tickets, GB]"), to: "course.yaml")
    #expect(try term.lab("gradebook held").contains(/adjustment.*\n +then: +hw1 TA,.*\n +now: +hw1 .*GB/))
  }

  @Test func `The gradebook opens with the same grades and reasons`() throws {
    let folder = try ReleasedData.instructorFolder()
    let said = try LabProcess.run("gradebook", "--export", "json", "now.json", in: folder)
    #expect(said.status == 0, "\(said.errors)")
    let expected = try firstWeek(in: folder.appendingPathComponent("expected.json"))
    #expect(expected.count == 5)
    #expect(try firstWeek(in: folder.appendingPathComponent("now.json")) == expected)
    let file = folder.appendingPathComponent("gradebook.sqlite")
    #expect(try Gradebook(reading: file.path).faults() == [])
  }

  @Test func `The gradebook with deadlines per stage gives the same exports`() throws {
    let folder = try ReleasedData.instructorFolder(of: "0.1.0-800d5aa")
    func text(_ name: String) throws -> String {
      try String(contentsOf: folder.appendingPathComponent(name), encoding: .utf8)
    }
    for format in ["csv", "json"] {
      let said = try LabProcess.run("gradebook", "--export", format, "now." + format, in: folder)
      #expect(said.status == 0 && !said.errors.contains("→"), "\(said.errors)")
    }
    #expect(try text("now.csv") == text("expected.csv"))
    let documents = try ["expected.json", "now.json"].map { name in
      var top = try Document(text(name)).top.filter { $0.key != "assignments" }
      top["students"] = try #require(top["students"] as? [[String: Any]]).map {
        var student = $0.filter { $0.key != "assignments" }
        student["weeks"] = ($0["weeks"] as? [[String: Any]])?.map { $0.filter { $0.key != "outdated" } }
        return student
      }
      return NSDictionary(dictionary: top)
    }
    #expect(documents[0] == documents[1])
    let gradebook = try Gradebook(reading: folder.appendingPathComponent("gradebook.sqlite").path)
    #expect(try gradebook.faults() == [])
    #expect(try gradebook.submittedFiles(week: "week1").contains { $0.students == ["20260005", "20260006"] })
    #expect(try gradebook.releasedStages().values.map(\.count) == [6])
  }

  @Test func `The gradebook with assignments keeps their points, and prints the total that it corrects`()
    throws
  {
    let folder = try ReleasedData.instructorFolder(of: "0.1.0-1873d537")
    func text(_ name: String) throws -> String {
      try String(contentsOf: folder.appendingPathComponent(name), encoding: .utf8)
    }
    func lab(_ line: String) throws -> String {
      let said = try LabProcess(line.split(separator: " ").map(String.init), in: folder).wait()
      #expect(said.status == 0, "\(said.errors)")
      return said.errors + said.output
    }
    // 60 points without the 20 of hw2 are 60 × 145 / 125.
    let said = try lab("gradebook --export csv now.csv")
    #expect(said.ranges(of: "→").count == 1 && said.contains(/20260110 +total 71.43 → 69.6\s/), "\(said)")
    #expect(try text("now.csv") == text("expected.csv").replacing("71.43", with: "69.60"))
    #expect(try !lab("gradebook --export json now.json").contains("→"))
    let points = try ["expected.json", "now.json"].map { name in
      try #require(Document(text(name)).top["students"] as? [[String: Any]]).flatMap { student in
        ["weeks", "assignments"].flatMap { student[$0] as? [[String: Any]] ?? [] }.map {
          "\($0["state"] ?? "") \($0["points"] ?? "")"
        }
      }
    }
    #expect(points[0] == points[1] && points[0].count == 100)
    #expect(try Gradebook(reading: folder.appendingPathComponent("gradebook.sqlite").path).faults() == [])

    // Its teams, marks and excuses work like those that are recorded today.
    #expect(try lab("gradebook roster --assignment hw1").contains(/Eve Tarn.*team red/))
    #expect(try lab("gradebook roster --assignment hw2").contains(/Eve Tarn.*team green/))
    #expect(try lab("gradebook import marks.csv --assignment report").contains("0 of them new"))
    try text("course.yaml").replacing("points: 20\n", with: "points: 10\n")
      .write(to: folder.appendingPathComponent("course.yaml"), atomically: true, encoding: .utf8)
    #expect(try lab("gradebook").contains(/20260101 +report 18 → 9,/))
  }

  @Test func `Its feedback has the properties' current names, also in Korean`() throws {
    let folder = try ReleasedData.instructorFolder()
    for (language, expected) in [("en", "One vote per term: "), ("ko", "| 점수 | 만점 | 항목 |")] {
      let said = try LabProcess.run("gradebook", "--feedback", language, "--language", language, in: folder)
      #expect(said.status == 0, "\(said.errors)")
      #expect(
        try LabProcess.shell("grep -rlF '\(expected)' \(language)", in: folder).output.contains(".md"))
    }
  }
}
