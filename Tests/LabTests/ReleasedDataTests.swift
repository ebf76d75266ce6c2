import Foundation
import Records
import TestSupport
import Testing

/// The data that release 330e7f4 wrote.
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
