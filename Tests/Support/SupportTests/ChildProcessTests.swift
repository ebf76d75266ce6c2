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
}
