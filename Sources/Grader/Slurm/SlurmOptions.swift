import Grades
import Reports

/// What the instructor asks of the cluster.
package struct SlurmOptions {
  let partition: String?
  let account: String?
  /// How many tasks may run at once.
  let throttle: Int?
  private let time: String?

  /// Checks the options, which become lines of a script.
  package init(partition: String?, account: String?, time: String?, throttle: Int?) throws(UsageError) {
    for (option, value) in [("--partition", partition), ("--account", account)] {
      guard let value, value.wholeMatch(of: /[\w.,@+:=\/-]+/) == nil else { continue }
      throw UsageError("\(option): \"\(value)\" is not a name that Slurm accepts")
    }
    if let throttle, throttle < 1 { throw UsageError("--throttle must be at least 1, not \(throttle)") }
    if let time, time.wholeMatch(of: /([0-9]+-)?[0-9]+(:[0-9]+){0,2}/) == nil {
      guard let seconds = TypedDuration.seconds(time) else {
        throw UsageError("--time: \"\(time)\" is not a time limit. Write minutes, 1:30:00 or \"2 h\"")
      }
      self.time = "\((seconds + 59) / 60)"
    } else {
      self.time = time
    }
    self.partition = partition
    self.account = account
    self.throttle = throttle
  }

  /// The time limit of a task, in a form that Slurm reads. By default, several times what its submissions usually take.
  func time(forSubmissions count: Int) -> String { time ?? "\(30 + 15 * count)" }
}
