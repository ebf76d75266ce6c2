import CourseFolder
import Foundation
import Platform
import ProgressDatabase
import TestSupport
import Testing

@Suite("Results before the end of a full run")
struct EarlyResultTests {
  private let server = "src/cafe/server.py"
  private let course: PythonCourse

  init() throws { course = try PythonCourse("week0") }

  private func store() throws -> ProgressStore {
    try ProgressStore(file: Course(folder: course.folder).database)
  }

  private func points() throws -> Int {
    try store().progress(week: "week0").stages.reduce(0) { $0 + $1.bestPoints }
  }

  private func addBug() throws {
    try course.insert("self.orders.append('extra')", before: "context.persist(", in: server)
  }

  private func slowDown() throws {
    try course.insert("sum(range(2_000_000))", before: "context.persist(", in: server)
  }

  @Test func `A quick pass is provisional, and neither earns nor costs points`() throws {
    let quick = try course.lab("test", "--quick", "--json")
    #expect(
      quick.status == 0 && quick.errors.contains("Provisional: 5 of 5 scenarios passed"), "\(quick.errors)")
    #expect(quick.output.contains(#""isProvisional" : true"#) && !quick.output.contains(/"points" : [1-9]/))
    #expect(try points() == 0 && course.lab("status").output.contains("too few seeds"))
    #expect(try course.lab("test", "0A").status == 0)
    try course.insert("pass", before: "context.send(", in: server)
    #expect(try course.lab("test", "0A", "--quick").status == 0)
    #expect(try course.lab("status").output.contains(/✔ 0A/))
    #expect(try course.lab("test", "--quick", "--seeds", "5").status == 64)
  }

  @Test func `A quick run passes the scenarios that score all seeds together, or have very few`() throws {
    let week4 = try PythonCourse("week4")
    let result = try week4.lab("test", "4C", "4E", "--quick", "--seed", "1")
    #expect(result.status == 0, "\(result.output)")
    #expect(try !week4.lab("status").output.contains(/\s[1-9]\d*\/\d+\s/))
  }

  @Test func `A quick failure can be replayed, and its seed runs first next time`() throws {
    try addBug()
    #expect(try course.lab("test", "0C.once", "--quick").status == 1)
    let first = try #require(try store().latestFailure())
    #expect(try course.lab("replay").status == 1)
    #expect(try LabProcess(["test", "0C.once"], in: course.folder, addsSeed: false).wait().status == 1)
    let second = try #require(try store().latestFailure())
    #expect(second.id != first.id && second.seed == first.seed)
  }

  @Test func `The sentence comes before shrinking, and Ctrl-C then shows the best run so far`() throws {
    try addBug()
    try slowDown()
    let lab = try LabProcess(["test", "0C.crash", "--seed", "1"], in: course.folder)
    #expect(LabProcess.waitUntil(seconds: 120) { lab.outputSoFar.contains("✘") })
    #expect(lab.errorsSoFar.contains("A failure in 0C.crash: "))
    // After the table, only shrinking forks the interpreter.
    #expect(LabProcess.waitUntil { ProcessTree.members(under: lab.pid).count > 2 })
    lab.signal(SIGINT)
    let result = lab.wait()
    #expect(result.status == 130 && result.output.contains("lab replay"), "\(result.output)\(result.errors)")
    #expect(try store().latestFailure()?.shrunk?.contains(#""isUnfinished":true"#) == true)
  }

  @Test func `The early line has the verdict's heading`() throws {
    try course.insert("return", before: "context.reply(Orders(", in: server)
    let result = try course.lab("test", "0C.once", "--quick")
    let heading = "No progress: the server does not list its orders"
    #expect(result.output.contains(heading), "\(result.output)")
    #expect(result.errors.contains("A failure in 0C.once: " + heading), "\(result.errors)")
  }

  @Test func `lab replay takes the failure that was shown last, also if another was found first`() throws {
    try course.insert("return", before: "context.reply(Orders(", in: server)
    try course.insert("assert len(self.orders) < 4", before: "context.persist(", in: server)
    let screen = try course.lab("test", "0C", "--seed", "1").output
    let shown = try #require(screen.firstMatch(of: /lab replay (\d+) shows/)?.1)
    #expect(shown != "1", "\(screen)")
    #expect(try course.lab("replay", "--at", "1").output.hasPrefix("failure \(shown), "))
    _ = try course.lab("replay", "1")
    #expect(try course.lab("replay", "--at", "1").output.hasPrefix("failure 1, "))
  }

  @Test func `Watch mode shows a quick result, continues with all seeds, and restarts on a save`() throws {
    let file = course.week.appendingPathComponent(server)
    try addBug()
    let broken = try Data(contentsOf: file)
    try Data(contentsOf: PythonCourse("week0").week.appendingPathComponent(server)).write(to: file)
    try slowDown()
    let lab = try LabProcess(["test", "--watch"], in: course.folder)
    #expect(LabProcess.waitUntil(seconds: 120) { lab.outputSoFar.contains(/(?s)Provisional: 5 of 5.*✔ 0A/) })
    try broken.write(to: file, options: .atomic)
    #expect(LabProcess.waitUntil(seconds: 120) { lab.errorsSoFar.contains("watching week0/") })
    let runs = try store().recentRuns(limit: 9)
    lab.signal(SIGINT)
    let result = lab.wait()
    #expect(runs.map(\.state) == ["finished", "finished", "interrupted", "finished"], "\(result.errors)")
    #expect(runs.map(\.arguments) == ["", "--quick", "", "--quick"])
    // The full run leaves the quick one's failure on the screen, and for `lab replay`.
    #expect(result.output.ranges(of: "Next: lab replay").count == 1)
    #expect(try store().latestFailure()?.run == runs.dropFirst().first?.id)
  }
}
