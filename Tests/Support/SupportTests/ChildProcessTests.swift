import Platform
import Testing

struct ChildProcessTests {
  @Test func `A program that prints without end is ended for that also while it takes no frame`() throws {
    let process = try ChildProcess(executable: "/usr/bin/yes", environment: [:])
    let trouble = try #require(throws: ChildProcess.Trouble.self) {
      // More than a pipe holds.
      try process.send(Array(repeating: 0, count: 1 << 20))
    }
    guard case .outputFlood = trouble else { Issue.record("\(trouble)"); return }
  }

  @Test func `A frame that a node sent just before its end is received`() throws {
    // Asked whether the node has ended, this fork server sends a frame, and then reports exit code 1.
    let script = #"head -c 1 <&5 >/dev/null; printf '\1\0\0\0x' >&4; printf '\1\0\1\0\0' >&5; exec cat <&3"#
    let process = try ChildProcess(
      executable: script, interpreter: ["/bin/sh", "-c"], environment: ["PATH": "/usr/bin:/bin"],
      forkRequests: (boot: 1, end: 2, ask: 3))
    #expect(try Array(process.receive()) == Array("x".utf8))
  }
}
