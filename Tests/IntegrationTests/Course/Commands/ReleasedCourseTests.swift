import Foundation
import TestSupport
import Testing

/// A course folder that the first release wrote.
struct ReleasedCourseTests {
  @Test func `The course folder opens, and its failure still replays`() throws {
    let folder = try Scratch.folder()
    let archive = ReleasedData.folder.appendingPathComponent("student-course.tar.gz").path
    #expect(
      try LabProcess(
        ["-xzf", archive, "--no-same-owner"], in: folder, executable: URL(fileURLWithPath: "/bin/tar")
      ).wait().status == 0)
    try ReleasedData.moveIntoLog(folder.appendingPathComponent(".lab/progress.sqlite").path)
    let status = try LabProcess.run("status", in: folder)
    #expect(status.status == 0 && status.output.contains("1C"), "\(status.output)\(status.errors)")
    #expect(try Data(contentsOf: folder.appendingPathComponent(".lab/progress.sqlite"))[18] == 1)
    let replay = try LabProcess.run("replay", "1", in: folder)
    #expect(replay.status == 1 && replay.output.contains("still fails"), "\(replay.output)\(replay.errors)")
  }
}
