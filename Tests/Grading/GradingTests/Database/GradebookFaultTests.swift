import Foundation
import GRDB
import Glibc
import GradebookDatabase
import ProgressDatabase
import SharedRecords
import Testing

@Suite(
  "A gradebook in trouble",
  // Swift Testing waits for any child, so another suite's child that has ended would hide an exit test's process.
  .enabled(if: getenv("LAB_SUITE_PER_PROCESS") != nil, "needs its own process: use Tests/run"))
struct GradebookFaultTests {
  private func contents(_ file: String) throws -> Data { try Data(contentsOf: URL(fileURLWithPath: file)) }

  @Test("a file that is no gradebook is refused and stays as it was")
  func noGradebook() throws {
    let file = Samples.file()
    let notes = Data(String(repeating: "these are my notes, not a database\n", count: 50).utf8)
    try notes.write(to: URL(fileURLWithPath: file))
    #expect(throws: GradebookError.damaged(file: file)) { try Gradebook(file: file) }
    #expect(try contents(file) == notes)
    let progress = Samples.file()
    _ = try ProgressStore(file: progress)
    #expect(throws: GradebookError.self) { try Gradebook(file: progress) }
    _ = try ProgressStore(file: progress)
    let missing = Samples.file()
    #expect(throws: GradebookError.missing(file: missing)) { try Gradebook(reading: missing) }
    #expect(!FileManager.default.fileExists(atPath: missing))
  }

  @Test("a gradebook of a newer lab is refused")
  func newer() throws {
    let file = Samples.file()
    _ = try Gradebook(file: file)
    try DatabaseQueue(path: file).write {
      try $0.execute(sql: "INSERT INTO grdb_migrations VALUES ('gradebook 99')")
    }
    #expect(throws: GradebookError.newer(file: file)) { try Gradebook(file: file) }
  }

  @Test("a gradebook with a page of noise says that it is damaged, wherever that is noticed")
  func damagedPages() throws {
    let file = Samples.file()
    do {
      let gradebook = try Gradebook(file: file)
      for index in 0..<60 {
        _ = try gradebook.receive(Samples.submission("s\(index)", "d\(index)"))
        try gradebook.grade("d\(index)", [5, 0, 5])
      }
    }
    var bytes = try contents(file)
    for place in bytes.count / 4..<bytes.count { bytes[place] = UInt8(truncatingIfNeeded: place &* 97 >> 4) }
    try bytes.write(to: URL(fileURLWithPath: file))
    #expect(throws: GradebookError.damaged(file: file)) {
      let gradebook = try Gradebook(file: file)
      _ = try gradebook.classRecords()
      _ = try gradebook.changes()
      if try !gradebook.faults().isEmpty { throw GradebookError.damaged(file: file) }
    }
  }

  @Test("a write while another program holds the file ends with a clear error and changes nothing")
  func locked() throws {
    let file = Samples.file()
    let gradebook = try Gradebook(file: file, waitingSeconds: 0.2)
    _ = try gradebook.receive(Samples.submission("ana", "d1"))
    let other = try DatabaseQueue(path: file)
    try other.writeWithoutTransaction { database in
      try database.execute(sql: "BEGIN IMMEDIATE")
      #expect(throws: GradebookError.busy(file: file)) {
        try gradebook.receive(Samples.submission("bo", "d2"))
      }
      // Reading goes on.
      #expect(try gradebook.submissions(week: "week1").count == 1)
      try database.execute(sql: "ROLLBACK")
    }
    _ = try gradebook.receive(Samples.submission("bo", "d2"))
    #expect(try gradebook.submissions(week: "week1").count == 2)
  }

  private func emptyLog(of file: String) throws {
    try DatabaseQueue(path: file).writeWithoutTransaction {
      try $0.execute(sql: "PRAGMA wal_checkpoint(TRUNCATE)")
    }
  }

  @Test("what cannot be written can be read, and says so when it should change", arguments: [false, true])
  func readOnly(withLog: Bool) async throws {
    let folder = FileManager.default.temporaryDirectory.appendingPathComponent("read-only-\(UUID())").path
    try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
    let file = folder + "/gradebook.sqlite"
    let gradebook = try Gradebook(file: file)
    _ = try gradebook.receive(Samples.submission("ana", "d1"))
    if !withLog {
      try emptyLog(of: file)
    }
    unlink(file + ".lock")
    for name in try FileManager.default.contentsOfDirectory(atPath: folder) {
      chmod(folder + "/" + name, 0o444)
    }
    chmod(folder, 0o555)
    let before = try contents(file)
    await #expect(processExitsWith: .success) { [file = file as String] in
      // To root, modes mean nothing.
      if geteuid() == 0 { guard setgid(65_534) == 0, setuid(65_534) == 0 else { exit(2) } }
      let gradebook = try Gradebook(reading: file)
      guard try gradebook.submissions(week: "week1").count == 1 else { exit(3) }
      do {
        try gradebook.adjust(["ana"], in: Scope(week: "week1"), hundredths: 100, reason: "")
        exit(4)
      } catch GradebookError.readOnly {}
      do {
        _ = try Gradebook(file: file)
        exit(5)
      } catch GradebookError.readOnly {}
    }
    #expect(try contents(file) == before)
    #expect(try gradebook.submissions(week: "week1").count == 1)
  }
}
