import Foundation
import Platform
import TestSupport
import Testing

@Suite("The processes of a Python program")
struct PythonProcessTests {
  /// Runs `lab` with an interpreter that logs its starts, and counts them.
  private func interpreters(of arguments: String..., in course: PythonCourse, status: Int32 = 0) throws -> Int
  {
    let folder = try Scratch.folder().path
    let script = """
      #!/bin/sh
      echo >>'\(folder)/starts'
      case "$*" in
        *interpreter.py) echo '{"executable": "\(folder)/python", "prefix": "/usr", "version": "Python 3.10.0"}' ;;
        *) exec /usr/bin/python3 "$@" ;;
      esac
      """
    try #require(
      FileManager.default.createFile(
        atPath: folder + "/python", contents: Data(script.utf8), attributes: [.posixPermissions: 0o755]))
    let result = try LabProcess(arguments, in: course.folder, environment: ["LAB_PYTHON": folder + "/python"])
      .wait()
    #expect(result.status == status, "\(result.output)\(result.errors)")
    return try FileStatus(atPath: folder + "/starts").size
  }

  @Test func `A command starts one interpreter per hash order, besides the version check and the build`()
    throws
  {
    let course = try PythonCourse("week0")
    // Runs with a new process per boot have an interpreter of their own.
    #expect(try interpreters(of: "test", "--seed", "1", in: course) == 5)
    #expect(try interpreters(of: "test", "--quick", "--apart", in: course) == 3)
    try course.insert("self.orders.append('extra')", before: "context.persist(", in: "src/cafe/server.py")
    #expect(try interpreters(of: "test", "0C.once", "--seed", "1", in: course, status: 1) == 3)
    #expect(try interpreters(of: "replay", in: course, status: 1) == 2)
  }

  @Test func `Each node of a scattered scenario has its own hash order`() throws {
    let course = try PythonCourse("week2")
    let patch = LabProcess.repository.path + "/Tests/Python/Mutants/week2/placement-by-hash-value.patch"
    try #require(try course.shell("patch -p1 <'\(patch)'").status == 0)
    #expect(try course.lab("test", "2B.processes", "--seeds", "1", "--shrink-for", "0s").status == 1)
  }

  @Test func `A node imports only its own program`() throws {
    let course = try PythonCourse("week1")
    try course.insert("1 / 0", before: "class KeyValueServer", in: "src/raft/keyvalue_server.py")
    #expect(try course.lab("test", "1A.elect", "--quick").status == 0)
    #expect(try course.lab("test", "1E", "--quick").output.contains("ZeroDivisionError"))
  }

  @Test func `Modules that import each other, and stray copies, still work`() throws {
    let course = try PythonCourse("week1")
    try course.insert("import raft.keyvalue_server", before: "from labkit import", in: "src/raft/node.py")
    try #require(try course.shell("cp src/raft/log.py 'src/raft/log (1).old.py'").status == 0)
    let result = try course.lab("test", "1A.elect", "--quick")
    #expect(result.status == 0, "\(result.output)")
  }

  @Test func `No interpreter outlives a lab that is killed`() throws {
    let course = try PythonCourse("week0")
    try course.insert("while True: pass", before: "context.send(", in: "src/cafe/server.py")
    let lab = try LabProcess(["test", "0A"], in: course.folder)
    var family: [Int32] = []
    let hasForked = LabProcess.waitUntil(seconds: 120) {
      family = Array(ProcessTree.members(under: lab.pid).dropFirst())
      return family.flatMap(ProcessTree.children).contains { ProcessorTime.seconds(of: $0) > 0.5 }
    }
    lab.signal(SIGKILL)
    _ = lab.wait()
    #expect(
      hasForked && LabProcess.waitUntil { family.allSatisfy { ProcessTree.residentBytes(of: $0) == 0 } })
  }
}
