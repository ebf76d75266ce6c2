import Foundation
import Records
import TestSupport
import Testing

/// The data that releases 330e7f4 and 800d5aa wrote.
struct ReleasedDataTests {
  private func firstWeek(in file: URL) throws -> [NSDictionary] {
    let students = try #require(
      Document(String(contentsOf: file, encoding: .utf8)).top["students"] as? [[String: Any]])
    return try students.map { student in
      let week = try #require((student["weeks"] as? [[String: Any]])?.first)
      return NSDictionary(dictionary: week.filter { !["held", "timeSource"].contains($0.key) })
    }
  }

  @Test(arguments: ["0", "1"])
  func `The gradebook opens with the same grades and reasons, on a local or a network disk`(isNetwork: String)
    throws
  {
    let folder = try ReleasedData.instructorFolder()
    let said = try LabProcess.run(
      "gradebook", "--export", "json", "now.json", in: folder,
      environment: ["LAB_NETWORK_FILE_SYSTEM": isNetwork])
    #expect(said.status == 0, "\(said.errors)")
    let expected = try firstWeek(in: folder.appendingPathComponent("expected.json"))
    #expect(expected.count == 5)
    #expect(try firstWeek(in: folder.appendingPathComponent("now.json")) == expected)
    let file = folder.appendingPathComponent("gradebook.sqlite")
    // Byte 18 of an SQLite file is 2 in WAL mode.
    #expect(try Data(contentsOf: file)[18] == (isNetwork == "1" ? 1 : 2))
    #expect(try Gradebook(reading: file.path).faults() == [])
  }

  @Test func `The gradebook with deadlines per stage gives the same exports`() throws {
    let folder = try ReleasedData.instructorFolder(of: "800d5aa")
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
        $0.filter { $0.key != "assignments" }
      }
      return NSDictionary(dictionary: top)
    }
    #expect(documents[0] == documents[1])
    let gradebook = try Gradebook(reading: folder.appendingPathComponent("gradebook.sqlite").path)
    #expect(try gradebook.faults() == [])
    #expect(try gradebook.submittedFiles(week: "week1").contains { $0.students == ["20260005", "20260006"] })
    #expect(try gradebook.releasedStages().values.map(\.count) == [6])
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
