import ArgumentParser
import Cluster
import Foundation
import Kafka
import Platform
import StudentCommands
import TerminalOutput

struct ClusterUpCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "up",
    abstract: "Build your code for a topic or project and start each node in its own process.",
    discussion: "The nodes start with empty disks every time. Stop them with Ctrl-C or: lab cluster down")

  @OptionGroup var options: ClusterOptions
  @Flag(help: "Return once the cluster is up, and leave it running in the background.") var detach = false
  @Option(
    help: ArgumentHelp(
      "Serve week 3's log to Kafka clients on this loopback port, such as 9092.", valueName: "port"))
  var kafkaPort: Int?

  func validate() throws {
    if let kafkaPort, !(1...65_535).contains(kafkaPort) {
      throw ValidationError(translating: "--kafka-port takes a number from 1 to 65535, not \(kafkaPort)")
    }
  }

  func run() throws {
    Lab.context.useCourseLanguage()

    if detach { return try startAlone() }
    let running = try options.start(kafkaPort: kafkaPort)
    greet(running.plan)
    follow(running.cluster)
    running.stop()
  }

  private func greet(_ plan: ClusterPlan) {
    let port = options.port
    let nodes = plan.nodeCount
    let place: Text =
      nodes == 1 ? "one node, at port \(port)" : "\(nodes) nodes, at ports \(port) to \(port + nodes - 1)"
    Screen.say("\(plan.week) is running on \(place). Watch it and inject faults at:")
    Screen.say(verbatim: "\n  \(BrowserAddress.current.of(port: port))\n")
    showExamples(of: plan.service)
    Screen.say("\nPress Ctrl-C to stop it.\n")
  }

  private func showExamples(of service: any LiveService) {
    let kafka = kafkaPort.map { ["kcat -b \(KafkaServer.host):\($0) -C -t orders -e"] } ?? []
    for example in service.examples(port: options.port) + kafka { Screen.say(verbatim: "  " + example) }
  }

  /// Prints what happens until somebody ends the cluster.
  private func follow(_ cluster: LiveCluster) {
    var last = 0
    while !cluster.shallEnd {
      for event in cluster.events(after: last) {
        Screen.say(verbatim: ClusterScreen.line(of: event))
        last = event.number
      }
      Thread.sleep(forTimeInterval: 0.05)
    }
  }

  /// Starts the same command in a session of its own, and waits until its nodes run or have failed to.
  private func startAlone() throws {
    let port = options.port
    // It would be taken for the new one.
    guard (try? ClusterRemote(port: port)) == nil else {
      throw UsageError(
        """
        you already have a cluster at port \(port). Stop it with: lab cluster down --port \(port), or \
        choose another port with --port
        """
      )
    }
    guard let program = Bundle.main.executablePath else {
      throw LabError(translatable: "lab cannot find its own executable")
    }
    let log = try ControlSocket.log(port: port)
    _ = FileManager.default.createFile(atPath: log.path, contents: nil)
    let words =
      ["/usr/bin/setsid", "--wait", program] + CommandLine.arguments.dropFirst().filter { $0 != "--detach" }
    let output = try FileHandle(forWritingTo: log)
    // Until its nodes run, an interrupt ends it.
    Interrupt.catchAll()
    let process = try Subprocess(words, output: output.fileDescriptor, errors: output.fileDescriptor)
    try output.close()
    Screen.note("building and starting the cluster; its output is in \(log.path)")
    while process.ending == nil {
      if let remote = try? ClusterRemote(port: port), let state = try? remote.state(),
        state.nodes.allSatisfy({ $0.process != "down" || $0.trouble != nil })
      {
        for line in ClusterScreen.lines(of: state) { Screen.say(verbatim: line) }
        if let service = try? options.service(of: state.week) {
          Screen.say("\nTry:")
          showExamples(of: service)
        }
        let page = BrowserAddress.current.of(port: port)
        Screen.say("\nWatch it: \(page)")
        return Screen.say("Stop it: lab cluster down --port \(port)")
      }
      Thread.sleep(forTimeInterval: 0.05)
    }
    Interrupt.stopHereIfPending()
    try Screen.write((try? String(contentsOf: log, encoding: .utf8)) ?? "", to: .error)
    guard case .exited(let code) = process.wait() else { throw ExitCodes.errorInLab }
    throw ExitCode(code)
  }
}
