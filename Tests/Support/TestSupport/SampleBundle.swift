import Foundation
import Submissions
import Testing

/// A git bundle of a repository whose first commit has one source file.
package enum SampleBundle {
  /// Runs shell lines in a new repository, and reads the bundle that they leave.
  package static func read(_ script: String, isSandboxed: Bool = false) throws -> SubmittedFiles {
    let folder = try Scratch.folder()
    let process = Process()
    process.executableURL = URL(fileURLWithPath: "/bin/sh")
    process.arguments = [
      "-ec",
      """
      export GIT_CONFIG_GLOBAL=/dev/null GIT_AUTHOR_NAME=a GIT_AUTHOR_EMAIL=a GIT_COMMITTER_NAME=a GIT_COMMITTER_EMAIL=a
      git init -q -b main repository && cd repository
      mkdir -p Sources/Raft && echo 'struct Raft {}' > Sources/Raft/Raft.swift
      git add . && git commit -qm first
      \(script)
      """,
    ]
    process.currentDirectoryURL = folder
    try process.run()
    process.waitUntilExit()
    #expect(process.terminationStatus == 0)
    var reader = SubmissionReader()
    reader.isSandboxed = isSandboxed
    return try reader.read(folder.path + "/repository/a.bundle")
  }
}
