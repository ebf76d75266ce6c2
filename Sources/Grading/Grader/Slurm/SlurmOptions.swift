import Builds
import Languages
import Platform
import Runner
import Settings

/// What the instructor asks of the cluster.
package struct SlurmOptions {
  /// What every job asks for, as options of `sbatch`.
  let directives: [String]
  /// How many tasks may run at once.
  let throttle: Int?
  /// The languages of the submissions that the jobs grade.
  var languages: [any ProgrammingLanguage] = []
  private let time: String?

  /// Checks the options, which become lines of a script.
  ///
  /// - Parameter names: The values of `sbatch`'s options that name something, such as "partition".
  package init(names: [String: String], memory: String?, time: String?, throttle: Int?) throws(UsageError) {
    for (option, value) in names where value.wholeMatch(of: /[\w.,@+:=\/&|-]+/) == nil {
      throw UsageError("--\(option): \"\(value)\" is not a name that Slurm accepts")
    }
    // A build's limit, and room for lab itself.
    let memory = memory ?? "\((SandboxedBuild.maxResidentBytes >> 30) + 1)G"
    guard let size = memory.uppercased().wholeMatch(of: /([1-9][0-9]{0,6}) ?([MG])(?:I?B)?/) else {
      throw UsageError("--memory: \"\(memory)\" is not an amount of memory. Write 4G or 3500M")
    }
    directives = ["--cpus-per-task=1", "--mem=\(size.1)\(size.2)"] + names.map { "--\($0)=\($1)" }.sorted()
    if let throttle, throttle < 1 { throw UsageError("--throttle must be at least 1, not \(throttle)") }
    if let time, time.wholeMatch(of: /([0-9]+-)?[0-9]+(:[0-9]+){0,2}/) == nil {
      guard let seconds = TypedDuration.seconds(time) else {
        throw UsageError("--time: \"\(time)\" is not a time limit. Write minutes, 1:30:00 or \"2 h\"")
      }
      self.time = "\((seconds + 59) / 60)"
    } else {
      self.time = time
    }
    self.throttle = throttle
  }

  /// The time limit of a task, in a form that Slurm reads. By default, several times what its submissions usually take.
  func time(forSubmissions count: Int) -> String {
    let factor = languages.map(\.processorTimeFactor).max() ?? 1
    return time ?? "\(30 + 15 * count * factor)"
  }
}
