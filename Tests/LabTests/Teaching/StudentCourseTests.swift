import Foundation
import TestSupport
import Testing

/// What a student sees of the course that came with `lab`.
struct StudentCourseTests {
  private static let raftDay = """
    course: Raft Day
    time_zone: UTC
    topics: [GA, 1A, GC]
    weeks: {gossip: {due: 2090-03-01}, week1: {due: 2090-03-01}}
    """

  private let home: Term

  init() throws {
    home = Term(in: try Scratch.folder())
    try home.shell("mkdir course files && ln -s '\(LabProcess.repository.path)'/Labs/* files")
    try install(Self.raftDay)
  }

  private func install(_ settings: String) throws { try home.write(settings, to: "files/course.yaml") }

  @discardableResult private func lab(_ line: String, status: Int32 = 0) throws -> String {
    let result = try LabProcess(
      line.split(separator: " ").map(String.init), in: home.folder.appendingPathComponent("course"),
      environment: ["LAB_COURSE_FILES": home.path("files")]
    ).wait()
    #expect(result.status == status, "lab \(line): \(result.errors)")
    return result.errors + result.output
  }

  @Test func `Every screen has the course's topics, and no others`() throws {
    var screens = try [lab(""), lab("start", status: 64), lab("status", status: 64)]
    #expect(screens.allSatisfy { $0.contains("lab start gossip") }, "\(screens)")
    try lab("start gossip --python")
    #expect(try lab("start", status: 64).contains("lab start week1"))
    try lab("start week1")
    let overview = try lab("")
    #expect(overview.hasPrefix("Raft Day\nYou are in gossip, Gossip. Stages done: 0 of 2.\n"), "\(overview)")
    #expect(overview.contains("Next deadline: gossip, 2090-03-01 23:59") && overview.contains("lab next GA"))
    let status = try lab("status")
    #expect(status.contains(/(?s)gossip Gossip.*GA.*GC.*week1 .*1A.*0 of 35 points/), "\(status)")
    screens += try [overview, status, lab("status --json")]
    for screen in screens {
      #expect(!screen.contains(/week[02-4]|shards|byzantine|\b(GB|1[B-F])\b/), "\(screen)")
    }

    #expect(try lab("start week2").contains("for practice"))
    #expect(try lab("status").contains(/(?s)0 of 35 points.*without points in the course: week2/))
  }

  @Test func `The list's order leads the student, also between the stages of a unit`() throws {
    try install("topics: [GC, 1A, GA]")
    try lab("start gossip --python")
    #expect(try lab("").contains("lab next GC"))
    try lab("start week1")
    try install("topics: [1A, GC]")
    #expect(try lab("").contains("lab next 1A"))
  }

  @Test func `A folder keeps its course when another one is installed, even without its exercises`() throws {
    try lab("start gossip --python")
    #expect(try !lab("start week1").contains("installed lab"))
    try install("course: Other\ntime_zone: UTC\nweeks: {week1: {due: 2091-01-01}}\n")
    try home.shell("rm files/exercises")
    for _ in 0..<2 {
      let status = try lab("status")
      #expect(status.contains(#"is for the course "Other""#) && status.contains("lacks"), "\(status)")
      #expect(status.contains("2090-03-01") && !status.contains("2091"), "\(status)")
    }
    try home.shell("rm course/.lab/course.yaml")
    #expect(try lab("status").contains(/(?s)now follows the course "Other".*2091-01-01/))
  }

  @Test func `New settings of the same course apply, and the changed dates are named once`() throws {
    try lab("start gossip --python")
    try install(Self.raftDay.replacing("week1: {due: 2090", with: "week1: {due: 2091"))
    #expect(try lab("status").contains(/(?s)due dates have changed: week1\..*2091-03-01/))
    #expect(try !lab("status").contains("changed"))
  }

  @Test func `New installed settings name the saved file that replaces them`() throws {
    try lab("start gossip --python")
    try home.write(Self.raftDay, to: "course/course.yaml")
    #expect(try !lab("status").contains("new settings"))
    try install(Self.raftDay.replacing("week1: {due: 2090", with: "week1: {due: 2091"))
    let status = try lab("status")
    #expect(status.contains("still follows course.yaml") && !status.contains("2091"), "\(status)")
    try home.shell("rm course/course.yaml")
    #expect(try lab("status").contains("2091-03-01"))
  }

  @Test func `In the folder's own settings, a missing exercise is a warning and a typing mistake an error`()
    throws
  {
    try lab("start gossip --python")
    try home.write("topics: [leases]", to: "course/course.yaml")
    let status = try lab("status")
    #expect(status.contains("lacks leases") && !status.contains("done"), "\(status)")
    try home.write("topics: [gosip]", to: "course/course.yaml")
    #expect(try lab("status", status: 64).contains("Did you mean: gossip"))
  }

  @Test func `lab read api shows the current unit's API in its language`() throws {
    try lab("start gossip --python")
    let page = try lab("read api")
    #expect(
      page.contains("ExerciseNode") && page.contains("set_timer") && !page.contains("RaftNode"), "\(page)")
    #expect(try lab("read api --swift --language ko").contains(/(?s)핸들러.*setTimer/))
    #expect(try lab("read api --week week1").contains("RaftNode"))
  }
}
