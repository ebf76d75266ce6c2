import Foundation
import TestSupport
import Testing

/// A site's policies that need an accounting database or an administrator, with scripts in place of Slurm's commands.
struct SlurmSiteTests {
  private let term: Term

  /// Jobs never run. The file `queue` has a line per task, and `refuse` decides about a job of `$count` tasks.
  init() throws {
    term = try Term(settings: "", roster: "id\n" + (1...9).map { "s\($0)\n" }.joined())
    for number in 1...9 { try term.upload("in/s\(number).tar.gz", "\(number)") }
    try term.write("", to: "queue")
    let scripts = [
      "squeue": "cat queue", "scancel": "",
      "sbatch": #"""
      last=$(sed -n 's/^#SBATCH --array=0-\([0-9]*\).*/\1/p' "$2")
      count=$((${last:-0} + 1))
      . ./refuse
      name=$(sed -n 's/^#SBATCH --job-name=//p' "$2")
      case $name in *-probe) : > "${2%/*}/findings.txt"; echo 1; exit ;; esac
      cat "${2%/*}"/shard-* >> submitted
      for index in $(seq 0 $((count - 1))); do
        echo "$name|7|$([ -n "$last" ] && echo "$index" || echo N/A)|PENDING|Priority"
      done >> queue
      echo 7
      """#,
    ]
    for (name, body) in scripts {
      try term.write("#!/bin/bash\n\(body)\n", to: "bin/" + name)
      try FileManager.default.setAttributes(
        [.posixPermissions: 0o755], ofItemAtPath: term.path("bin/" + name))
    }
  }

  private func start(refusing condition: String, with message: String = "") throws -> LabProcess {
    try term.write("if \(condition); then printf '\(message)\\n' >&2; exit 1; fi", to: "refuse")
    return try LabProcess(
      ["grade", "in", "--week", "week1", "--on", "slurm", "--qos", "class"], in: term.folder,
      environment: ["PATH": term.path("bin") + ":" + (ProcessInfo.processInfo.environment["PATH"] ?? "")])
  }

  private func wait(for lab: LabProcess, until condition: () -> Bool) throws {
    try #require(
      LabProcess.waitUntil(seconds: 120) { condition() || !lab.isRunning } && lab.isRunning,
      "\(lab.errorsSoFar)")
  }

  private var submitted: [Substring] { ((try? term.read("submitted")) ?? "").split(separator: "\n") }

  @Test(arguments: ["sbatch: error: AssocMaxSubmitJobLimit", "sbatch: error: our policy is four jobs"])
  func `With a limit of four jobs, the rest is submitted as jobs end`(message: String) throws {
    let lab = try start(refusing: "(( $(wc -l < queue) + count > 4 ))", with: message)
    defer { lab.signal(SIGKILL) }
    try wait(for: lab) { lab.errorsSoFar.contains("accepts no more jobs") }
    #expect(submitted.count == 4)
    // The user's limit is raised.
    try term.write("", to: "refuse")
    try wait(for: lab) { submitted.count >= 9 }
    #expect(Set(submitted).count == 9 && !lab.errorsSoFar.contains("resubmitting"), "\(lab.errorsSoFar)")
  }

  @Test func `Without arrays each task is a job, and held ones are reported with their reason`() throws {
    let lab = try start(
      refusing: "[ -n \"$last\" ]",
      with: "sbatch: error: Batch job submission failed: Invalid job array specification")
    defer { lab.signal(SIGKILL) }
    try wait(for: lab) { lab.errorsSoFar.matches(of: /in 1 task/).count == 9 }
    let script = try term.read("slurm-week1/jobs/2-grade/job.sh")
    #expect(script.contains("#SBATCH --mem=7G") && script.contains("#SBATCH --qos=class"))
    let queue = try term.read("queue")
    for (state, reason) in [
      ("REQUEUE_HOLD", "None"), ("SPECIAL_EXIT", "None"), ("RESV_DEL_HOLD", "ReservationDeleted"),
      ("PENDING", "JobHeldAdmin"), ("PENDING", "JobHoldMaxRequeue"),
    ] {
      try Data(queue.replacing("PENDING|Priority", with: "\(state)|\(reason)").utf8)
        .write(to: URL(fileURLWithPath: term.path("queue")), options: .atomic)
      try wait(for: lab) { lab.errorsSoFar.contains("held by Slurm (\(state), reason: \(reason)): 7") }
    }
    #expect(submitted.count == 9)
  }

  @Test(arguments: ["true", "[[ $2 = *-grade/* ]]"])
  func `A permanent refusal ends the command, whatever words it has`(condition: String) throws {
    let message =
      "sbatch: error: no connection to a project, try again with one\\nsbatch: error: Batch job submission failed: Unspecified error"
    let lab = try start(refusing: condition, with: message)
    if !LabProcess.waitUntil(seconds: 120, { !lab.isRunning }) { lab.signal(SIGKILL) }
    let said = lab.wait()
    #expect(said.status == 64 && said.errors.contains("no connection to a project"), "\(said.errors)")
  }
}
