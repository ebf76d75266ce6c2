import Foundation
import Languages
import Platform

/// A job's folder: the script that was submitted, its logs and, for an array, a list of inputs per task.
struct SlurmJob {
  /// Slurm's default limit on an array.
  private static let maxTasks: Int = 1_000

  let shared: SharedFolder
  /// Different for each job, and in the order of submission.
  let label: String

  var folder: URL { shared.jobs.appendingPathComponent(label) }
  var script: URL { folder.appendingPathComponent("job.sh") }
  /// What a probe found: empty if the node lacks nothing.
  var findings: URL { folder.appendingPathComponent("findings.txt") }

  /// The job that a task belongs to.
  init(of task: Slurm.Task, in shared: SharedFolder) {
    self.shared = shared
    label = String(task.jobName.dropFirst(shared.jobPrefix.count))
  }

  /// Creates the folder of a new job.
  init(creating kind: String, in shared: SharedFolder) throws {
    let numbers = try FileManager.default.contentsOfDirectory(atPath: shared.jobs.path).compactMap {
      Int($0.prefix(while: \.isNumber))
    }
    self.shared = shared
    label = "\((numbers.max() ?? 0) + 1)-\(kind)"
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: false)
  }

  /// The inputs of a task.
  func shard(_ index: Int) -> [String] {
    ((try? String(contentsOf: shardFile(index), encoding: .utf8)) ?? "").split(separator: "\n").map(
      String.init)
  }

  private func shardFile(_ index: Int) -> URL { folder.appendingPathComponent("shard-\(index).txt") }

  /// Divides inputs among tasks. Small shards balance the load and lose little. Larger ones spare the scheduler, and a node's first build.
  static func shards(of inputs: [String]) -> [[String]] {
    let size = max(min(5, 1 + inputs.count / 100), (inputs.count + maxTasks - 1) / maxTasks)
    return stride(from: 0, to: inputs.count, by: size).map {
      Array(inputs[$0..<min($0 + size, inputs.count)])
    }
  }

  /// Writes a job with a task per shard. A single task is a plain job, because a site may disable arrays.
  func writeGrading(_ shards: [[String]], program: URL, _ options: SlurmOptions, throttle: Int?) throws {
    for (index, shard) in shards.enumerated() {
      try Data((shard.joined(separator: "\n") + "\n").utf8).write(to: shardFile(index))
    }
    let isArray = shards.count > 1
    let array = ["--array=0-\(shards.count - 1)\(throttle.map { "%\($0)" } ?? "")", "--output=task-%a.log"]
    try write(
      "Grades \(shards.joined().count.counted("submission")) of \(shared.week). Each task grades those in its shard file.",
      options,
      lines: (isArray ? array : ["--output=task-0.log"]) + [
        "--time=\(options.time(forSubmissions: shards[0].count))"
      ],
      body: """
        mapfile -t inputs < "shard-\(isArray ? "$SLURM_ARRAY_TASK_ID" : "0").txt"
        exec \(program.path.asShellWord) grade-task --shared ../.. --week \(shared.week) "${inputs[@]}"
        """)
  }

  /// Writes a job that reports what a compute node lacks.
  func writeProbe(program: URL, _ options: SlurmOptions, isSandboxed: Bool) throws {
    let flags = options.languages.map { " --needs " + $0.id }.joined() + (isSandboxed ? "" : " --unsandboxed")
    try write(
      "Checks that a compute node can grade \(shared.week), and writes what it lacks to findings.txt.",
      options,
      lines: ["--time=\(options.time(forSubmissions: 0))", "--output=probe.log"],
      body: """
        if \(program.path.asShellWord) grade-task --week \(shared.week) --probe\(flags) > findings.part 2>&1; then
          : > findings.part
        else
          echo "(on $HOSTNAME, exit code $?)" >> findings.part
        fi
        mv findings.part findings.txt
        """)
  }

  private func write(_ purpose: String, _ options: SlurmOptions, lines: [String], body: String) throws {
    let directives =
      ["--job-name=\(shared.jobPrefix)\(label)", "--chdir=\"\(folder.path)\""] + lines + options.directives
    let text = """
      #!/bin/bash
      # \(purpose)
      \(directives.map { "#SBATCH " + $0 }.joined(separator: "\n"))

      cd \(folder.path.asShellWord) || exit 1
      # Your own setup, such as `module load swift`, goes into this file.
      if [ -f ../../setup.sh ]; then . ../../setup.sh; fi
      \(body)

      """
    try Data(text.utf8).write(to: script)
  }
}
