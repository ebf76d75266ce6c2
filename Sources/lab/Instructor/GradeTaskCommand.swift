import ArgumentParser
import Exercises
import Foundation
import Grader
import Languages
import Platform
import TerminalOutput

/// What runs on a compute node: `lab grade --on slurm` puts this into its job scripts.
struct GradeTaskCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "grade-task", abstract: "Grade inputs in a shared folder, on a compute node.",
    shouldDisplay: false)

  @Argument var inputs: [String] = []
  @Option var shared: String = "."
  @Option var week: String
  @Flag var probe: Bool = false
  /// The programming languages that the probe checks.
  @Option var needs: [String] = [ProgrammingLanguages.standard.id]
  @Flag var unsandboxed: Bool = false
  @Flag var worker: Bool = false

  func run() throws {
    // This copy of lab has the exercise as it was when the job was submitted.
    Lab.topics.useExercises(beside: nil)
    if probe { return try reportFindings() }
    let folder = SharedFolder(URL(fileURLWithPath: shared), week: week)
    if worker { CurrentProcess.endWithParent() }
    let processor = worker ? 0 : OneProcessor.claimNumber()
    for digest in inputs {
      guard let input = try folder.openInput(digest) else { continue }
      guard !worker else { return try folder.add(input.grade(course: Lab.topics.suites), for: digest) }
      // Each submission gets a process of its own, so one that hangs or crashes does not stop the shard.
      var grader = ClassGrader(
        jobs: 1, patience: { _ in input.patience },
        arguments: { ["grade-task", "--worker", "--shared", shared, "--week", week, $0] })
      grader.firstProcessor = processor
      try grader.run([digest]) { Screen.say("\($0): \($1 ?? "graded")") }
    }
  }

  private func reportFindings() throws {
    let findings = NodeProbe.findings(
      for: try Lab.topics.suite(week), in: needs.compactMap(ProgrammingLanguages.named),
      isSandboxed: !unsandboxed)
    for finding in findings { Screen.say(verbatim: finding) }
    if !findings.isEmpty { throw ExitCodes.failed }
  }
}
