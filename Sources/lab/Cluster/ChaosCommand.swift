import ArgumentParser
import Checkers
import Cluster
import Curriculum
import Exercises
import Foundation
import Platform
import StudentCommands
import TerminalOutput
import Weeks

struct ChaosCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "chaos",
    abstract: "Inject random faults into your live cluster under load, then check the client history.",
    discussion: """
      Uses the cluster that is running at --port (see lab cluster up), or starts a temporary one. The same \
      seed injects the same faults at the same times.
      """)

  @OptionGroup var options: ClusterOptions
  @Option(help: ArgumentHelp("The time between faults.", valueName: "time")) var interval =
    SoakTime(duration: .seconds(10))
  @Option(
    help: ArgumentHelp(
      """
      The fraction of faults that kill a process. The others pause a node, partition the network or \
      slow a node down.
      """))
  var killProbability = 0.3
  @Option(help: "The nodes to inject faults into, such as n1,n3 or order-service. By default, all nodes.")
  var targetServices: String?
  @Option(
    name: .customLong("duration"),
    help: ArgumentHelp(
      "How long to run, such as 90s or 10m. By default, 60s, or three intervals if one is that long.",
      valueName: "time"))
  var chosenDuration: SoakTime?
  @Option(help: "The seed for the fault schedule, in hexadecimal.") var seed: String?
  @Option(help: "The number of concurrent clients.") var clients = 8
  @Option(
    help: ArgumentHelp("Write the clients' history to this file, as Jepsen's history.edn.", valueName: "file")
  ) var history: String?

  private var duration: SoakTime {
    chosenDuration
      ?? SoakTime(duration: interval.duration < .seconds(60) ? .seconds(60) : interval.duration * 3)
  }

  func validate() throws {
    guard (0...1).contains(killProbability) else {
      throw ValidationError(
        translating: "--kill-probability takes a number from 0 to 1, not \(killProbability)")
    }
    guard (1...64).contains(clients) else {
      throw ValidationError(translating: "--clients takes a number from 1 to 64, not \(clients)")
    }
    // In less there is no room for a fault.
    guard interval.duration >= .seconds(1), duration.duration > interval.duration else {
      throw ValidationError(
        translating: "--interval must be at least 1s, and --duration must be longer than --interval")
    }
    guard targetServices?.split(separator: ",").isEmpty != true else {
      throw ValidationError(translating: "--target-services takes a list of nodes, such as n1,n3")
    }
  }

  func run() throws {
    Lab.context.useCourseLanguage()

    let seed = try Lab.parse(seed: seed) ?? UInt64.random(in: .min ... .max)
    let historyFile = try history.map { try OutputFile($0, kind: .history, option: "--history") }
    let running = (try? ClusterRemote(port: options.port)) == nil ? try options.start() : nil
    defer { running?.stop() }
    let remote = try ClusterRemote(port: options.port)
    let state = try remote.state()
    if let week = options.week, week != state.week, try Lab.topics.suite(week).week != state.week {
      throw UsageError(
        """
        the cluster at port \(options.port) is running \(state.week). Stop it with: lab cluster down \
        --port \(options.port), or choose another port with --port
        """
      )
    }
    let nodes = state.nodes
    let schedule = ChaosSchedule(
      seed: seed, targets: try targets(in: state), nodes: nodes.count,
      intervalMilliseconds: Int(interval.duration.components.seconds) * 1_000,
      killPercent: Int((killProbability * 100).rounded()),
      durationMilliseconds: Int(duration.duration.components.seconds) * 1_000)
    Screen.note("seed \(Screen.seed(seed))")
    let run = try ChaosRun(remote, schedule, weeks: Week.all)
    let report = try waiting { [clients, duration] in
      try await run.perform(
        clients: clients, durationMilliseconds: Int(duration.duration.components.seconds) * 1_000
      ) { milliseconds, words in Screen.say("\(ClusterScreen.time(milliseconds))  \(words)") }
    }
    for line in ClusterScreen.lines(of: report) { Screen.say(verbatim: line) }
    try historyFile?.write(run.history)
    switch report.verdict {
    case .holds: return
    case .violated: throw ExitCodes.failed
    case .undecided: throw ExitCodes.undecided
    }
  }

  private func targets(in state: ClusterState) throws -> [Int] {
    guard let targetServices else { return state.nodes.map(\.id) }
    let substitutes = Week.all.first { $0.name == state.week }?.makeService()?.substitutes ?? [:]
    return try targetServices.split(separator: ",").flatMap { word in
      let name = word.trimmingCharacters(in: .whitespaces)
      let substitute = substitutes[ClusterState.serviceName(name)]
      if let substitute { Screen.note("\(state.week) has no \(name); \(substitute) takes its place") }
      let found = state.nodes(named: substitute ?? name)
      guard !found.isEmpty else {
        throw UsageError(
          "--target-services: there is no node or service \"\(name)\". Choose from: \(state.names.joined(separator: ", "))"
        )
      }
      return found.map(\.id)
    }
  }
}
