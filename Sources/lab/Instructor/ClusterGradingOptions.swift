import ArgumentParser
import Foundation
import Grader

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
  @Option(help: ArgumentHelp("The quality of service.", valueName: "name")) var qos: String?
  @Option(help: ArgumentHelp("The reservation to run in.", valueName: "name")) var reservation: String?
  @Option(help: ArgumentHelp("The features that a node must have.", valueName: "list")) var constraint:
    String?
  @Option(
    help: ArgumentHelp(
      "The memory per task. By default 7G, because a build may use 6 GiB.", valueName: "size")) var memory:
    String?
  @Option(help: ArgumentHelp("The time limit per task: minutes, 1:30:00 or \"2 h\".", valueName: "limit"))
  var time: String?
  @Option(help: ArgumentHelp("Run at most this many tasks at once.", valueName: "count")) var throttle: Int?
  @Flag(help: "End the topic's jobs. Results that have arrived are kept.") var cancel: Bool = false

  private var names: [String: String] {
    [
      "partition": partition, "account": account, "qos": qos, "reservation": reservation,
      "constraint": constraint,
    ].compactMapValues { $0 }
  }

  func validate() throws {
    if place != .slurm,
      cancel || throttle != nil || !names.isEmpty || [shared, memory, time].contains(where: { $0 != nil })
    {
      throw ValidationError("--partition, --cancel and the other options for a cluster need --on slurm")
    }
  }

  func options(jobs: Int?) throws -> SlurmOptions {
    try SlurmOptions(names: names, memory: memory, time: time, throttle: throttle ?? jobs)
  }
}
