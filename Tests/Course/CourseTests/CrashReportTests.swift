import Languages
import Localization
import Testing

@Suite("Crash reports")
struct CrashReportTests {
  @Test("a trap without a stack still names the student's file, where the message does")
  func withoutBacktrace() {
    let named = CrashReport(printed: "hello\nRaft/Raft.swift:8: Fatal error: no leader\n", signal: 4)
    #expect(named.description == "Fatal error: no leader, Sources/Raft/Raft.swift:8")
    let unnamed = CrashReport(printed: "Swift/Array.swift:430: Fatal error: Index out of range\n", signal: 4)
    #expect(unnamed.description == "Fatal error: Index out of range")
    #expect(CrashReport(printed: "", signal: 9).description == "the system killed it (signal 9)")
  }

  @Test("frames of LabKit, of main.swift and of the standard library are not the student's line")
  func othersFrames() {
    let report = CrashReport(
      printed: """
        *** Signal 4: Backtracing from 0x7f56c536df7f... done ***
        *** Swift runtime failure: arithmetic overflow ***
          0 [inlined] [system] 0x000055 Swift runtime failure: arithmetic overflow in prog at //<compiler-generated>
          1                    0x000055 World.run(_:) + 11 in prog at /home/s/.lab/LabKit/Sources/LabKit/World.swift:9:26
          2 [ra]               0x000055 Raft.receive(_:) + 81 in prog at /home/Sources/s/week1/Sources/Raft/In Sources.swift:26:52
          3 [ra]               0x000055 prog_main + 63 in prog at /home/s/week1/Sources/week1-node/main.swift:2:1
        """, signal: 4)
    #expect(report.description == "Fatal error: arithmetic overflow, Sources/Raft/In Sources.swift:26")
  }
}
