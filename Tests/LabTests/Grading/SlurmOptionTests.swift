import Foundation
import Platform
import TestSupport
import Testing

struct SlurmOptionTests {
  @Test(arguments: [
    (["--partition", "a"], "need --on slurm"),
    (["--on", "slurm", "--account", "a\n#SBATCH"], "is not a name"),
    (["--on", "slurm", "--time", "soon"], "is not a time limit"),
    (["--on", "slurm", "--throttle", "0"], "at least 1"),
  ])
  func `A bad option is refused before anything is recorded`(options: [String], reason: String) throws {
    let folder = try Scratch.folder()
    let sources = folder.appendingPathComponent("submissions/ada/Sources/Raft")
    try FileManager.default.copySources(
      at: LabProcess.repository.appendingPathComponent("Labs/week1-raft/Sources/Raft"), to: sources)
    let said = try LabProcess(["grade", "submissions", "--week", "week1"] + options, in: folder).wait()
    #expect(said.status == 64 && said.errors.contains(reason), "\(said.errors)")
    #expect(try FileManager.default.contentsOfDirectory(atPath: folder.path) == ["submissions"])
  }
}
