import Foundation
import Records
import Testing

/// The data that release 330e7f4 wrote.
struct ReleasedDataTests {
  static let release = LabProcess.repository.appendingPathComponent("Tests/LabTests/Releases/330e7f4")

  /// A copy of the instructor's folder: a gradebook of five students, its settings, its roster and one submission.
  static func instructorFolder() throws -> URL {
    let folder = FileManager.default.temporaryDirectory.appendingPathComponent("lab-release-\(UUID())")
    try FileManager.default.copyItem(at: release.appendingPathComponent("gradebook"), to: folder)
    return folder
  }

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
    let folder = try Self.instructorFolder()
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
    let folder = try Self.instructorFolder()
    for (language, expected) in [("en", "One vote per term: "), ("ko", "| 점수 | 만점 | 항목 |")] {
      let said = try LabProcess.run("gradebook", "--feedback", language, "--language", language, in: folder)
      #expect(said.status == 0, "\(said.errors)")
      #expect(
        try InstalledLab.shell("grep -rlF '\(expected)' \(language)", in: folder).output.contains(".md"))
    }
  }

  @Test(.tags(.slow), .enabled(if: runsSlowTests))
  func `The course folder opens, and its failure still replays`() throws {
    let folder = try Self.instructorFolder().appendingPathComponent("course")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    let archive = Self.release.appendingPathComponent("student-course.tar.gz").path
    #expect(
      try LabProcess(
        ["-xzf", archive, "--no-same-owner"], in: folder, executable: URL(fileURLWithPath: "/bin/tar")
      ).wait().status == 0)
    let status = try LabProcess.run("status", in: folder, environment: ["LAB_NETWORK_FILE_SYSTEM": "1"])
    #expect(status.status == 0 && status.output.contains("1C"), "\(status.output)\(status.errors)")
    #expect(try Data(contentsOf: folder.appendingPathComponent(".lab/progress.sqlite"))[18] == 1)
    let replay = try LabProcess.run("replay", "1", in: folder)
    #expect(replay.status == 1 && replay.output.contains("still fails"), "\(replay.output)\(replay.errors)")
  }
}
