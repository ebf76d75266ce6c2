import Foundation
import LabKit
import TestSupport
import Testing

@Suite("labkit for Python")
struct PythonLibraryTests {
  private let tests = LabProcess.repository.path + "/Tests/Python"

  @Test func `Its own tests pass`() throws {
    let result = try PythonCourse("week0").shell(
      "PYTHONPATH=../.lab/python \(PythonCourse.pytest) '\(tests)/Library'")
    #expect(result.status == 0, "\(result.output)\(result.errors)")
  }

  @Test(arguments: ["week0", "week1"])
  func `The visible tests fail on the starter and pass on the solution`(week: String) throws {
    let starter = try PythonCourse(week, isSolved: false).shell(PythonCourse.pytest)
    #expect(starter.status == 1 && starter.output.contains("NotImplementedError"))
    let solution = try PythonCourse(week).shell(PythonCourse.pytest)
    #expect(solution.status == 0, "\(solution.output)")
  }

  private func compare<Value: WireValue>(_ module: String, _ kind: String, _ samples: [(Value, String)])
    throws
  {
    let result = try LabProcess(
      ["-B", tests + "/write_samples.py", module, kind] + samples.map(\.1), in: Scratch.folder(),
      environment: ["PYTHONPATH": LabProcess.repository.path + "/Labs/Python", "PYTHONUTF8": "1"],
      executable: URL(fileURLWithPath: "/usr/bin/python3")
    ).wait()
    let expected = samples.map { $0.0.wireBytes.map { String(format: "%02x", $0) }.joined() }
    #expect(result.output.split(separator: "\n").map(String.init) == expected, "\(result.errors)")
  }

  @Test func `It reads and writes every request, reply and output as LabKit does`() throws {
    try compare(
      "cafe", "request",
      [(CafeRequest.echo("차"), "Echo('차')"), (.order(""), "Order('')"), (.listOrders, "ListOrders()")])
    try compare(
      "cafe", "reply",
      [
        (CafeReply.echoed("a"), "Echoed('a')"), (.confirmed(number: -65), "Confirmed(-65)"),
        (.orders(["a", ""]), "Orders(['a', ''])"),
      ])
    try compare(
      "raft", "request",
      [
        (RaftRequest.propose(Command(id: .max, payload: [97])), "Command(2**64 - 1, b'a')"),
        (.administer(.add(2)), "AddMember('n2')"), (.administer(.remove(64)), "RemoveMember('n64')"),
        (.administer(.transfer(to: 1)), "TransferLeadership('n1')"),
      ])
    try compare(
      "raft", "reply",
      [
        (RaftReply.accepted(index: 64, term: 63), "Accepted(64, 63)"), (.notLeader(hint: nil), "NotLeader()"),
        (.notLeader(hint: 3), "NotLeader('n3')"), (.refused, "Refused()"),
      ])
    try compare(
      "raft", "output",
      [
        (RaftOutput.applied(index: 9_000, term: 2, command: nil), "Applied(9000, 2, None)"),
        (.applied(index: 1, term: 2, command: Command(id: 128)), "Applied(1, 2, Command(128))"),
        (.restored(index: 3, snapshot: [97]), "Restored(3, b'a')"),
      ])
    let operations: [(KeyValueOperation, String)] = [
      (.get("k"), "Get('k')"), (.put("k", "v"), "Put('k', 'v')"), (.append("k", "v"), "Append('k', 'v')"),
      (.delete("k"), "Delete('k')"),
      (.compareAndSet("k", expected: nil, new: "v"), "CompareAndSet('k', None, 'v')"),
      (.compareAndSet("k", expected: "", new: "v"), "CompareAndSet('k', '', 'v')"),
    ]
    try compare(
      "keyvalue", "request",
      operations.map {
        (KeyValueRequest(session: 300, sequence: 2, operation: $0), "KeyValueRequest(300, 2, \($1))")
      })
    try compare(
      "keyvalue", "reply",
      [
        (KeyValueReply.value(nil), "Value(None)"), (.value(""), "Value('')"), (.done, "Done()"),
        (.swapped(true), "Swapped(True)"), (.swapped(false), "Swapped(False)"),
        (.notLeader(hint: 2), "NotLeader('n2')"), (.unknown, "Unknown()"), (.stale, "Stale()"),
      ])
  }
}
