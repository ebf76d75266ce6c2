import ArgumentParser
import Builds
import Cluster
import CourseFolder
import Curriculum
import Exercises
import Foundation
import Languages
import Platform
import Projects
import StudentCommands
import TerminalOutput
import Weeks

/// Which cluster to start.
struct ClusterOptions: ParsableArguments {
  @Argument(help: "The topic or project, such as week1. By default, that of the current folder.") var week:
    String?
  @Option(help: "The number of nodes that run your program. The default depends on the topic.")
  var nodes: Int?
  @Option(help: "The first node's port. The other nodes use the following ports.") var port = 8080
  @Option(help: "The address to listen on. Anyone who can reach it can use your nodes.") var host =
    "127.0.0.1"
  @Flag(help: "Run the reference solution instead of your code.") var solution = false

  func validate() throws {
    if let nodes, !(1...9).contains(nodes) {
      throw ValidationError(translating: "--nodes takes a number from 1 to 9, not \(nodes)")
    }
    guard (1...65_500).contains(port) else {
      throw ValidationError(translating: "--port takes a number from 1 to 65500, not \(port)")
    }
  }

  /// Builds the week, and starts its nodes. An interrupt ends them from now on.
  func start(kafkaPort: Int? = nil) throws -> RunningCluster {
    let (course, suite) = try place()
    let provided = Week.all.first { $0.name == suite.week }?.makeService()
    guard provided != nil || suite.kind == .project else {
      throw UsageError("\(suite.week) has no live cluster")
    }
    guard kafkaPort == nil || provided?.makeKafkaLog != nil else {
      throw UsageError("--kafka-port: \(suite.week) has no event log. Use it with week3")
    }
    let progress = ProgressLine()
    progress.begin("building \(suite.week)")
    defer { progress.erase() }
    let program = try WeekBuild(suite, in: course).build {
      Screen.note("waiting for another build in this course folder")
    }
    let service = try provided ?? ProjectService(program: program, nodes: nodes)
    let running = RunningCluster(
      ClusterPlan(
        week: suite.week, title: suite.title, program: program,
        runtimes: (ProgrammingLanguages.of(program: program), ProgrammingLanguages.standard),
        service: service,
        nodes: nodes ?? service.ordinaryNodes,
        folder: course.hidden.appendingPathComponent("cluster/\(port)")),
      host: host, firstPort: port)
    try running.server.open(kafkaPort: kafkaPort)
    Interrupt.catchAll()
    Interrupt.beforeEnding { running.stop() }
    try running.cluster.start()
    return running
  }

  /// The service of a cluster that these options have started in another process.
  func service(of week: String) throws -> (any LiveService)? {
    if let week = Week.all.first(where: { $0.name == week }) { return week.makeService() }
    let (course, suite) = try place()
    return try ProjectService(program: WeekBuild(suite, in: course).build(), nodes: nodes)
  }

  /// The course whose code runs: the student's, or one made of the solution.
  private func place() throws -> (Course, Suite) {
    if solution {
      let suite = try Lab.topics.suite(week ?? Suites.core[0].week)
      return (try SolutionCourse.make(suite), suite)
    }
    let course = try Lab.context.openCourse()
    let suite = try Lab.context.suite(in: course, named: week)
    for line in try course.bringUpToDate() { Screen.note(line) }
    return (course, suite)
  }
}

/// A cluster that this process runs.
struct RunningCluster: Sendable {
  let plan: ClusterPlan
  let cluster: LiveCluster
  let server: ClusterServer

  init(_ plan: ClusterPlan, host: String, firstPort: Int) {
    self.plan = plan
    cluster = LiveCluster(plan)
    server = ClusterServer(
      cluster, host: host, firstPort: firstPort, proxyOrigin: BrowserAddress.current.proxyOrigin)
  }

  /// Ends its nodes, and frees its ports.
  func stop() {
    server.close()
    cluster.stop()
  }
}
