import Foundation
import Platform
import Submissions
import TestSupport
import Testing

struct SandboxedBundleTests {
  @Test(
    "git reads a bundle in a sandbox, too, and refuses a damaged one there",
    .needsSandbox)
  func sandboxed() throws {
    let read = try SampleBundle.read("git bundle create -q a.bundle HEAD", isSandboxed: true)
    #expect(read.files == ["Sources/Raft/Raft.swift": Data("struct Raft {}\n".utf8)])
    #expect(throws: SubmissionRefusal.damaged("git cannot read it")) {
      try SampleBundle.read("git bundle create -q b HEAD; head -c 300 b > a.bundle", isSandboxed: true)
    }
  }
}
