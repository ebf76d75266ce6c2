import Curriculum
import Foundation
import GRDB
import Glibc
import GradebookDatabase
import Platform
import SharedRecords
import TestSupport
import Testing

/// A small class, graded from the outside.
struct GradeCommandTests {
  private let folder = FileManager.default.temporaryDirectory.appendingPathComponent("lab-class-\(UUID())")

  private func handIn(_ student: String, _ files: [String: Data]) throws {
    try CafeCode.write(files, to: folder.appendingPathComponent("submissions/" + student))
    try Data("weeks:\n  week0:\n".utf8).write(to: folder.appendingPathComponent("course.yaml"))
    try FixedSeeds.installKeys(in: folder)
  }

  private func grade(week: String = "week0", seeds: Int = 1, _ more: String...) throws -> LabProcess {
    try LabProcess(["grade", "submissions", "--week", week, "--seeds", "\(seeds)"] + more, in: folder)
  }

  /// How many scenarios have ended.
  private func scores(in gradebook: String) throws -> Int {
    try DatabaseQueue(path: gradebook).read { try Int.fetchOne($0, sql: "SELECT COUNT(*) FROM score") ?? 0 }
  }

  private func points(_ output: String, maximum: Int = CafeCode.suite.maxPoints) -> [String: Int] {
    let pairs = output.matches(of: #/(\w+) +(\d+)/(\d+)/#).filter { Int($0.3) == maximum }.map {
      (String($0.1), Int($0.2) ?? -1)
    }
    return Dictionary(pairs) { first, _ in first }
  }

  @Test func `An empty folder of submissions is told what it should hold, a missing one by name`() throws {
    defer { try? FileManager.default.removeItem(at: folder) }
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    #expect(
      try grade(week: "week1", "--unsandboxed").wait().errors.contains(
        "there is no file or folder \"submissions\""))
    try FileManager.default.createDirectory(
      at: folder.appendingPathComponent("submissions"), withIntermediateDirectories: true)
    #expect(
      try grade(week: "week1", "--unsandboxed").wait().errors.contains("one folder or archive per student"))
  }

  @Test(.needsSandbox)
  func `A class is graded once, goes on where it was killed, and gets the same points again`() throws {
    defer { try? FileManager.default.removeItem(at: folder) }
    try handIn("ada", CafeCode.solution())
    try handIn("bob", CafeCode.starter())
    try handIn("cy", CafeCode.broken())
    // The same files as another's.
    try handIn("dee", CafeCode.starter())

    // With these seeds and one job, there is time to kill it after the first scenario.
    let seeds = 50
    let first = try grade(seeds: seeds, "--jobs", "1")
    let book = folder.appendingPathComponent("gradebook.sqlite").path
    let isUnderWay = LabProcess.waitUntil(seconds: LabProcess.patienceSeconds) {
      (try? scores(in: book)) ?? 0 > 0 || !first.isRunning
    }
    #expect(isUnderWay, "\(first.errorsSoFar)")
    first.signal(SIGKILL)
    #expect(first.wait().isKilled)

    let second = try grade(seeds: seeds).wait()
    #expect(second.status == 0, "\(second.errors)")
    #expect(points(second.output) == ["ada": 5, "bob": 0, "cy": 0, "dee": 0], "\(second.output)")
    #expect(second.output.contains("Sources/Cafe/Addition.swift:1"), "\(second.output)")

    let gradebook = try Gradebook(reading: book)
    #expect(try gradebook.faults() == [])
    let ada = try #require(try gradebook.submissions(week: "week0", student: "ada").first)
    let attempts = try gradebook.attempts(at: ada.digest, week: "week0")
    #expect(attempts.count == 1)

    try gradebook.adjust(["ada"], in: Scope(week: "week0"), hundredths: -200, reason: "no demo")
    let third = try grade(seeds: seeds).wait()
    #expect(third.output.contains("→ grade: 3 (adjustment)"), "\(third.output)")
    #expect(points(third.output) == points(second.output))
    #expect(try gradebook.attempts(at: ada.digest, week: "week0") == attempts)
  }

  @Test func `Without a sandbox, too, each student gets the points of their own files`() throws {
    defer { try? FileManager.default.removeItem(at: folder) }
    try handIn("ada", CafeCode.solution())
    try handIn("bob", CafeCode.starter())
    try handIn("cy", CafeCode.broken())
    let graded = try grade("--unsandboxed", "--jobs", "3").wait()
    #expect(graded.status == 0, "\(graded.errors)")
    let points = points(graded.output)
    #expect(points["ada"] == 5 && points["cy"] == 0, "\(graded.output)")
    // The starter's naive orders pass a scenario with some seeds, so its points vary.
    #expect(graded.output.contains(/bob +[0-4]\/5 +0A.echo: not implemented/), "\(graded.output)")
  }

  @Test(
    .needsSandbox)
  func `Failing runs are shown once the week is over, and what comes later has other seeds`() throws {
    defer { try? FileManager.default.removeItem(at: folder) }
    try handIn("fay", CafeCode.wrongEcho())
    let settings = folder.appendingPathComponent("course.yaml")
    try Data("time_zone: UTC\nweeks:\n  week0:\n    due: 2100-01-01\n".utf8).write(to: settings)
    let graded = try grade("--json").wait()
    #expect(graded.status == 0, "\(graded.errors)")
    let submissions = try #require(try Document(graded.output).top["submissions"] as? [[String: Any]])
    #expect(submissions.map { $0["student"] as? String } == ["fay"])
    #expect(submissions.map { $0["outcome"] as? String } == ["failed"])

    let release = ["grade", "--release", "--week", "week0"]
    let early = try LabProcess(release, in: folder).wait()
    #expect(early.status == 64)
    #expect(early.errors.contains("accepts submissions until 2100-01-01 23:59"))
    let book = try Gradebook(reading: folder.appendingPathComponent("gradebook.sqlite").path)
    let key = try book.seedKey(week: "week0")
    try Data("time_zone: UTC\nweeks:\n  week0:\n    due: 2020-01-01\n".utf8).write(to: settings)
    let released = try LabProcess(release, in: folder).wait()
    #expect(released.status == 0, "\(released.errors)")
    #expect(released.output.contains("failing runs"), "\(released.output)")
    #expect(try book.seedKey(week: "week0") != key)

    #expect(try LabProcess.run("gradebook", "--feedback", "pages", in: folder).status == 0)
    let page = try String(contentsOf: folder.appendingPathComponent("pages/fay-week0.html"), encoding: .utf8)
    #expect(page.contains("<code>lab test 0A.echo --seed 0x"))
    #expect(page.contains("href=\"fay-week0-0A.echo.html\""))
    let picture = folder.appendingPathComponent("pages/fay-week0-0A.echo.html")
    #expect(try String(contentsOf: picture, encoding: .utf8).contains("<small>contract"))

    // The same files are not graded anew with the new seeds.
    let attempts = try book.submissions(week: "week0").flatMap {
      try book.attempts(at: $0.digest, week: "week0")
    }
    #expect(try grade().wait().status == 0)
    #expect(try book.attempts(at: attempts[0].attempt.digest, week: "week0") == attempts)
  }
}
