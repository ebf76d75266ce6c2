import ArgumentParser
import Cluster
import Foundation
import Platform
import StudentCommands
import TerminalOutput

struct ClusterCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "cluster", abstract: "Run your nodes as real processes, in real time, and inject faults.",
    discussion: """
      Start with:  lab cluster up week1

      Each node has a port that you can query with curl. The first port also serves a page where you can \
      watch the cluster and inject faults. The other subcommands find the running cluster automatically; \
      if several are running, choose one with --port.
      """,
    subcommands: [
      ClusterUpCommand.self, StatusOrder.self, PartitionOrder.self, HealOrder.self, KillOrder.self,
      RestartOrder.self, PauseOrder.self, ResumeOrder.self, SlowOrder.self, DropOrder.self, LogsOrder.self,
      DownOrder.self,
    ])
}

/// Which cluster an order is for.
struct ClusterChoice: ParsableArguments {
  @Option(help: "The cluster's first port. Needed if several clusters are running.") var port: Int?

  /// Connects to the cluster. From here on, messages are in the course's language.
  func remote() throws -> ClusterRemote {
    Lab.context.useCourseLanguage()
    return try ClusterRemote(port: port)
  }

  func order(_ request: ControlRequest) throws {
    Screen.say(try remote().order(request))
  }
}

struct StatusOrder: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "status", abstract: "Show each node's process, port and reported state.")
  @OptionGroup var choice: ClusterChoice
  @Flag(help: "Print the state as JSON.") var json = false

  func run() throws {
    let state = try choice.remote().state()
    if json {
      let encoder = JSONEncoder()
      encoder.outputFormatting = [.sortedKeys, .prettyPrinted, .withoutEscapingSlashes]
      return try Screen.write(String(decoding: encoder.encode(state), as: UTF8.self) + "\n", to: .output)
    }
    for line in ClusterScreen.lines(of: state) { Screen.say(verbatim: line) }
  }
}

struct PartitionOrder: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "partition", abstract: "Partition the network into groups, such as \"1,2|3,4,5\".")
  @Argument(help: "The groups, separated by |. Each node must be in exactly one group.") var groups: String
  @OptionGroup var choice: ClusterChoice

  func run() throws {
    let groups = try groups.split(separator: "|", omittingEmptySubsequences: false).map { group in
      try group.split(separator: ",").map { word in
        try NodeName(argument: word.trimmingCharacters(in: .whitespaces)).number(in: choice)
      }
    }
    try choice.order(.partition(groups))
  }
}

struct HealOrder: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "heal", abstract: "Remove all partitions, message loss and added delays.")
  @OptionGroup var choice: ClusterChoice
  func run() throws { try choice.order(.heal) }
}

struct KillOrder: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "kill", abstract: "Kill a node's process immediately, like kill -9.")
  @Argument(help: "The node, such as 3, or its service.") var node: NodeName
  @OptionGroup var choice: ClusterChoice
  func run() throws { try choice.order(.kill(node.number(in: choice))) }
}

struct RestartOrder: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "restart", abstract: "Restart a node's process with the state that it persisted.")
  @Argument(help: "The node, such as 3, or its service.") var node: NodeName
  @OptionGroup var choice: ClusterChoice
  func run() throws { try choice.order(.restart(node.number(in: choice))) }
}

struct PauseOrder: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "pause", abstract: "Pause a node's process until you resume it.")
  @Argument(help: "The node, such as 3, or its service.") var node: NodeName
  @OptionGroup var choice: ClusterChoice
  func run() throws { try choice.order(.pause(node.number(in: choice))) }
}

struct ResumeOrder: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "resume",
    abstract: "Resume a paused node. It then receives the messages that arrived during the pause.")
  @Argument(help: "The node, such as 3, or its service.") var node: NodeName
  @OptionGroup var choice: ClusterChoice
  func run() throws { try choice.order(.resume(node.number(in: choice))) }
}

struct SlowOrder: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "slow", abstract: "Delay the messages to and from a node.")
  @Argument(help: "The node, such as 3, or its service.") var node: NodeName
  @Option(help: ArgumentHelp("The extra delay, such as 200ms. 0ms removes it.", valueName: "time"))
  var delay: Milliseconds
  @OptionGroup var choice: ClusterChoice
  func run() throws { try choice.order(.slow(node.number(in: choice), delayMilliseconds: delay.value)) }
}

struct DropOrder: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "drop", abstract: "Drop some of the messages between two nodes.")
  @Argument(help: "The two nodes, such as 1-2.") var link: String
  @Option(help: "The fraction of messages to drop: 0.3 is 30%.") var rate: Double
  @OptionGroup var choice: ClusterChoice

  func run() throws {
    Lab.context.useCourseLanguage()
    let ends = link.split(separator: "-").map { NodeName(argument: String($0)) }
    guard ends.count == 2 else { throw UsageError("\"\(link)\" is not a link. Name two nodes, such as 1-2") }
    guard (0...1).contains(rate) else { throw UsageError("--rate takes a number from 0 to 1, not \(rate)") }
    try choice.order(
      .drop(ends[0].number(in: choice), ends[1].number(in: choice), lossPercent: Int((rate * 100).rounded())))
  }
}

struct LogsOrder: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "logs", abstract: "Show the cluster's events, or one node's events and output.")
  @Argument(help: "A node, such as 3. By default, the whole cluster.") var node: NodeName?
  @OptionGroup var choice: ClusterChoice

  func run() throws {
    let remote = try choice.remote()
    let node = try node?.number(in: choice)
    for event in try remote.state().events where node == nil || event.node == node {
      Screen.say(verbatim: ClusterScreen.line(of: event))
    }
    guard let node else { return }
    let printed = Screen.harmless(try remote.printed(by: node))
    Screen.say(
      printed.isEmpty ? "\nn\(node) has printed nothing" : "\nn\(node) has printed:\n\(printed)")
  }
}

struct DownOrder: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "down", abstract: "Stop the cluster and all its processes.")
  @OptionGroup var choice: ClusterChoice
  func run() throws { try choice.order(.down) }
}

/// A time as it is typed: 200ms, or 2s.
struct Milliseconds: ExpressibleByArgument {
  let value: Int

  init?(argument: String) {
    let isShort = argument.hasSuffix("ms")
    guard isShort || argument.hasSuffix("s"), let count = Int(argument.dropLast(isShort ? 2 : 1)),
      (0...60_000).contains(count)
    else { return nil }
    value = isShort ? count : count * 1_000
  }
}
