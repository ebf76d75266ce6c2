import ArgumentParser
import Foundation
import Grader
import Platform
import Reports

/// The options of `lab grade --on slurm`.
struct ClusterGradingOptions: ParsableArguments {
  enum Place: String, ExpressibleByArgument, CaseIterable { case local, slurm }

  @Option(
    name: .customLong("on"), help: ArgumentHelp("Where to grade. See: lab read slurm", valueName: "place"))
  var place: Place = .local
  @Option(
    help: ArgumentHelp(
      "A folder that the compute nodes see too. By default, the gradebook's.", valueName: "folder"))
  var shared: String?
  @Option(help: ArgumentHelp("The partition to submit to.", valueName: "name")) var partition: String?
  @Option(help: ArgumentHelp("The account to charge.", valueName: "name")) var account: String?
  @Option(help: ArgumentHelp("The time limit per task: minutes, 1:30:00 or \"2 h\".", valueName: "limit"))
  var time: String?
  @Option(help: ArgumentHelp("Run at most this many tasks at once.", valueName: "count")) var throttle: Int?
  @Flag(help: "End the week's jobs. Results that have arrived are kept.") var cancel: Bool = false

  func validate() throws {
    if place != .slurm,
      cancel || throttle != nil || [shared, partition, account, time].contains(where: { $0 != nil })
    {
      throw ValidationError(
        "--shared, --partition, --account, --time, --throttle and --cancel need --on slurm")
    }
  }

  func options(jobs: Int?) throws -> SlurmOptions {
    try SlurmOptions(partition: partition, account: account, time: time, throttle: throttle ?? jobs)
  }
}
