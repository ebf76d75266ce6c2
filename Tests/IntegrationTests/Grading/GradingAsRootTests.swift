import Foundation
import Glibc
import GradebookDatabase
import TestSupport
import Testing

/// Gradescope grades as root. This is the one suite that `Tests/run` does not hand to an ordinary account.
@Suite(.needsSandbox)
struct GradingAsRootTests {
  @Test func `Gradescope's scripts grade in a sandbox`() throws { try grade(hasSandbox: true) }

  @Test(.enabled(if: geteuid() == 0, "only root can run student code as another user"))
  func `Without a sandbox, Gradescope's scripts run student code as nobody`() throws {
    try grade(hasSandbox: false)
  }

  private func grade(hasSandbox: Bool) throws {
    let folder = try Scratch.folder()
    // The student's code reports who it is, and whether it can reach the seeds and the results.
    let report = folder.path + "-report"
    let lookAround = """
      import Glibc
      import LabKit
      func lookAround() {
        guard let file = fopen("\(report)", "w") else { return }
        let seeds = access("\(folder.path)/autograder/source/class/gradebook.sqlite", R_OK)
        fputs("\\(getuid()) \\(seeds) \\(access("\(folder.path)/autograder/results", W_OK))", file)
        fclose(file)
      }
      """
    try CafeCode.write(
      CafeCode.solution(replacing: [
        "import LabKit": lookAround, "[NodeID]) {}": "[NodeID]) { lookAround() }",
      ]), to: folder.appendingPathComponent("submissions/bob"))
    try Term(in: folder).write("weeks:\n  week0:\n", to: "course.yaml")
    try FixedSeeds.installKeys(in: folder)
    let said = try LabProcess.run(
      "gradebook", "--gradescope-autograder", "autograder/source", "--week", "week0", in: folder)
    #expect(said.status == 0, "\(said.errors)")
    // What Gradescope does: the script is copied out, and the submission lies beside it.
    let root = folder.appendingPathComponent("autograder")
    let files = FileManager.default
    try files.copyItem(
      at: root.appendingPathComponent("source/run_autograder"),
      to: root.appendingPathComponent("run_autograder"))
    try files.moveItem(
      at: folder.appendingPathComponent("submissions/bob"), to: root.appendingPathComponent("submission"))
    let run = try LabProcess(
      [], in: root, environment: hasSandbox ? [:] : ["LAB_BUBBLEWRAP": "/bin/false"],
      executable: root.appendingPathComponent("run_autograder")
    ).wait()
    #expect(run.status == 0, "\(run.output)\(run.errors)")
    #expect((try? String(contentsOfFile: report, encoding: .utf8)) == (hasSandbox ? nil : "65534 -1 -1"))
    let results = try Data(contentsOf: root.appendingPathComponent("results/results.json"))
    let document = try #require(try JSONSerialization.jsonObject(with: results) as? [String: Any])
    #expect(document["score"] as? Double == 5)
    #expect((document["tests"] as? [[String: Any]])?.count == 5)
    #expect(
      try Gradebook(reading: root.appendingPathComponent("source/class/gradebook.sqlite").path)
        .seedKeys(week: "week0")
        == Gradebook(reading: folder.appendingPathComponent("gradebook.sqlite").path).seedKeys(week: "week0"))
  }
}
