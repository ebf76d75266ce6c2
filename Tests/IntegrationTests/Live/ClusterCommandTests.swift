import Cluster
import Foundation
import Glibc
import HTTPSupport
import NIOHTTP1
import NIOPosix
import TestSupport
import Testing

/// The live cluster from the outside: the command, its ports, its processes.
@Suite("lab cluster", .serialized, .timeLimit(.minutes(30)))
struct ClusterCommandTests {
  /// A cluster of five nodes that a test has started.
  private final class Cluster {
    let course: URL
    let port: Int
    let process: LabProcess

    /// - Parameter isBuilt: Whether the students' code has been built before.
    init(isBuilt: Bool = true) throws {
      course = try PreparedCourse.copy()
      if !isBuilt { try FileManager.default.removeItem(at: course.appendingPathComponent(".lab/bin")) }
      port = try Ports.reserve()
      process = try LabProcess(
        ["cluster", "up", "week1", "--port", "\(port)"], in: course,
        environment: LabProcess.withoutProgramCache)
      let leads = LabProcess.waitUntil(seconds: LabProcess.patienceSeconds) { [self] in
        leader != nil || !process.isRunning
      }
      try #require(leads && process.isRunning, "\(process.errorsSoFar)")
    }

    func order(_ words: String...) throws -> LabProcess.Result {
      try LabProcess(["cluster"] + words + ["--port", "\(port)"], in: course).wait()
    }

    var state: ClusterState? { try? ClusterRemote(port: port).state() }

    /// The one who leads the newest term.
    var leader: Int? {
      state?.nodes.filter { $0.role == "leader" }.max { $0.fields["term"] ?? 0 < $1.fields["term"] ?? 0 }?.id
    }

    var pids: [Int32] { state?.nodes.compactMap(\.pid) ?? [] }

    /// Asks a node over HTTP and goes where it says; nil if nobody answers.
    func ask(_ node: Int, _ method: HTTPMethod, _ path: String, _ body: String = "") -> (
      status: Int, body: String
    )? {
      var port = port + node - 1
      for _ in 0..<100 {
        let loop = MultiThreadedEventLoopGroup.singleton.next()
        guard let client = try? WebClient.connect(port: port, on: loop).wait(),
          let answer = try? client.ask(method, path, body: Array(body.utf8)).wait()
        else { return nil }
        client.close()
        // On a busy machine, a leader can lose its term during a request (504). These requests are safe to repeat.
        let isRepeated = [503, 504].contains(answer.status)
        if isRepeated { usleep(50_000) }
        guard isRepeated || answer.status == 307 else {
          return (answer.status, String(decoding: answer.body, as: UTF8.self))
        }
        if let place = answer.headers["Location"].first?.firstMatch(of: /:([0-9]+)\//) {
          port = Int(place.1) ?? port
        }
      }
      return nil
    }
  }

  private func areGone(_ pids: [Int32]) -> Bool {
    LabProcess.waitUntil(seconds: 10) { pids.allSatisfy { kill($0, 0) != 0 } }
  }

  @Test(
    "the course notes' session: a partition, a leader of the majority, an old one that steps down, one cluster again"
  )
  func notes() throws {
    let cluster = try Cluster(isBuilt: false)
    let status = try #require(cluster.ask(1, .GET, "/status")).body
    #expect(status.hasPrefix("{\"node_id\":1,\"state\":\""))
    #expect(status.contains("\"cluster_size\":5"))
    #expect(cluster.ask(1, .PUT, "/kv/x", "before")?.status == 204)
    let state = try #require(cluster.state)
    let asked = try #require(state.history.recent.last).milliseconds
    #expect(
      asked > 0 && asked <= state.milliseconds,
      "Clients' times count from when the cluster was made, not from before the build.")

    let old = try #require(cluster.leader)
    let minority = [old, old % 5 + 1].sorted()
    let majority = (1...5).filter { !minority.contains($0) }
    let groups = [minority, majority].map { $0.map(String.init).joined(separator: ",") }.joined(
      separator: "|")
    #expect(try cluster.order("partition", groups).status == 0)
    #expect(LabProcess.waitUntil { majority.contains(cluster.leader ?? 0) })
    #expect(LabProcess.waitUntil { cluster.state?.nodes[old - 1].role != "leader" })
    #expect(cluster.ask(majority[0], .PUT, "/kv/x", "after")?.status == 204)

    #expect(try cluster.order("heal").status == 0)
    #expect(LabProcess.waitUntil { cluster.ask(old, .GET, "/kv/x")?.body == "after" })
    let shown = try cluster.order("status").output
    #expect(shown.contains("linearizable so far"))

    let pids = cluster.pids
    #expect(pids.count == 5)
    #expect(try cluster.order("down").status == 0)
    #expect(cluster.process.wait().status == 0)
    #expect(areGone(pids))
    #expect(cluster.ask(1, .GET, "/status") == nil)
  }

  @Test("what was acknowledged outlives kill -9 of every node, and a dead node's port refuses connections")
  func disks() throws {
    let cluster = try Cluster()
    defer { cluster.process.signal(SIGKILL) }
    #expect(cluster.ask(1, .PUT, "/kv/x", "kept")?.status == 204)
    for pid in cluster.pids { kill(pid, SIGKILL) }
    #expect(LabProcess.waitUntil { cluster.state?.nodes.allSatisfy { $0.process == "down" } == true })
    for node in 1...5 { #expect(cluster.ask(node, .GET, "/status") == nil) }
    #expect(try cluster.order("status").output.contains("signal 9"))
    for node in 1...5 { #expect(try cluster.order("restart", "\(node)").status == 0) }
    #expect(LabProcess.waitUntil { cluster.ask(1, .GET, "/kv/x")?.body == "kept" })
  }

  @Test("no node outlives lab, not even a paused one", arguments: [SIGKILL, SIGTERM, SIGINT])
  func end(signal: Int32) throws {
    let cluster = try Cluster()
    #expect(try cluster.order("pause", "2").status == 0)
    #expect(LabProcess.waitUntil { cluster.state?.nodes[1].process == "paused" })
    let pids = cluster.pids
    cluster.process.signal(signal)
    let result = cluster.process.wait()
    #expect(result.isKilled == (signal == SIGKILL))
    #expect(areGone(pids))
  }

  @Test("a cluster that is to go on by itself does not, if its start is interrupted")
  func interruptedStart() throws {
    let course = try PreparedCourse.copy()
    // It is interrupted while it builds.
    try FileManager.default.removeItem(at: course.appendingPathComponent(".lab/bin"))
    let port = try Ports.reserve()
    let process = try LabProcess(
      ["cluster", "up", "week1", "--port", "\(port)", "--detach"], in: course,
      environment: LabProcess.withoutProgramCache)
    #expect(LabProcess.waitUntil { process.errorsSoFar.contains("building and starting the cluster") })
    #expect(LabProcess.waitUntil { Self.processes(toldOf: port).count > 1 })
    process.signal(SIGINT)
    #expect(process.wait().status == 130)
    #expect(LabProcess.waitUntil(seconds: 10) { Self.processes(toldOf: port).isEmpty })
  }

  /// The processes that have a port among their arguments.
  private static func processes(toldOf port: Int) -> [pid_t] {
    let all = (try? FileManager.default.contentsOfDirectory(atPath: "/proc")) ?? []
    return all.compactMap { pid_t($0) }.filter { pid in
      let words = try? String(contentsOfFile: "/proc/\(pid)/cmdline", encoding: .utf8)
      return words?.contains("\0\(port)\0") == true
    }
  }

  private static let browser = [
    ProcessInfo.processInfo.environment["CHROMIUM"], "/usr/bin/chromium", "/usr/bin/google-chrome",
  ].compactMap(\.self).first(where: FileManager.default.isExecutableFile)
  private static let script = ["/usr/bin/node", "/usr/local/bin/node"].first(
    where: FileManager.default.isExecutableFile)

  @Test(
    "the page works by mouse and by keyboard: a partition, a new leader, a write, a kill, a restart, a read",
    .enabled(
      if: browser != nil && script != nil
        || ProcessInfo.processInfo.environment["LAB_REQUIRE_BROWSER"] != nil,
      "There is no Chromium here, or no Node"))
  func page() throws {
    let cluster = try Cluster()
    defer { cluster.process.signal(SIGKILL) }
    let driver = try LabProcess(
      [
        LabProcess.repository.appendingPathComponent("Tests/Browser/live-cluster.mjs").path,
        "http://localhost:\(cluster.port)/",
      ],
      in: cluster.course, executable: URL(fileURLWithPath: Self.script ?? ""))
    let result = driver.wait()
    #expect(
      result.status == 0 && result.output.contains("passed: the live cluster"),
      "\(result.output)\(result.errors)")
  }

  @Test("what cannot be done is told, and changes nothing")
  func wrongOrders() throws {
    let cluster = try Cluster()
    defer { cluster.process.signal(SIGKILL) }
    let orders: [([String], String)] = [
      (["kill", "9"], "there is no node 9: there are 1 to 5"),
      (["resume", "1"], "n1 is running"),
      (["partition", "1,2|3,4"], "no group has node 5"),
      (["partition", "1,2|2,3,4,5"], "node 2 is in two groups"),
      (["partition", "1,2,3,4,5"], "a partition has two groups or more"),
      (["partition", "a|b"], "\"a\" is not a node"),
      (["drop", "1-1", "--rate", "0.5"], "a link is between two nodes"),
      (["drop", "1-2", "--rate", "3"], "--rate takes a number from 0 to 1"),
    ]
    for (words, complaint) in orders {
      let result = try LabProcess(["cluster"] + words + ["--port", "\(cluster.port)"], in: cluster.course)
        .wait()
      #expect(result.status == 64)
      #expect(result.errors.contains(complaint), "\(result.errors)")
    }
    // What no command lets through, a program may send.
    #expect(throws: ControlRefusal.self) { try ClusterRemote(port: cluster.port).order(.kill(.min)) }
    #expect(cluster.state?.groups == [])
    let other = try LabProcess.run("chaos", "week2", "--port", "\(cluster.port)", in: cluster.course)
    #expect(other.status == 64)
    #expect(other.errors.contains("is running week1"), "\(other.errors)")
    let second = try LabProcess.run(
      "cluster", "up", "week1", "--port", "\(cluster.port + 2)", in: cluster.course)
    #expect(second.status == 64)
    #expect(second.errors.contains("cannot listen on port \(cluster.port + 2)"))
    #expect(second.errors.contains("--port"))
  }

  @Test func `lab chaos reports a leader whose reads see no write`() throws {
    let course = try PythonCourse("week1")
    try course.insert(
      "return context.reply(StateMachine().store.apply(request.operation), token)",
      before: "self.read(request.operation", in: "src/raft/keyvalue_server.py")
    let result = try course.lab(
      "chaos", "week1", "--port", "\(Ports.reserve())", "--duration", "3s", "--interval", "2s", "--clients",
      "2")
    #expect(result.status == 1 && result.output.contains("Linearizability: "), "\(result.screen)")
  }

  @Test(
    "the monkey's clients see a leader that answers reads without asking whether it still leads",
    Sweep.only(in: "week1"))
  func staleReads() throws {
    let course = try PreparedCourse.copy(.staleReads)
    // In real time no run is like another: five of six show the bug.
    let isSeen = try (1...6).contains { seed in
      let result = try LabProcess.run(
        "chaos", "week1", "--port", "\(Ports.reserve())", "--duration", "16s",
        "--interval", "2s",
        "--kill-probability", "0", "--seed", "\(seed)", in: course)
      return result.status == 1 && result.output.contains("Linearizability: ")
    }
    #expect(isSeen)
  }

  @Test("a monkey hurts it while clients use it, and what they saw is judged")
  func chaos() throws {
    let course = try PreparedCourse.copy()
    let port = try Ports.reserve()
    let result = try LabProcess.run(
      "chaos", "week1", "--port", "\(port)", "--duration", "9s", "--interval", "3s", "--seed", "5",
      "--history", "history.edn", in: course
    )
    #expect(result.status == 0, "\(result.output)\(result.errors)")
    #expect(result.output.contains("The client history passed the check"))
    #expect(result.output.components(separatedBy: "the monkey").count == 3)
    #expect(try LabProcess.run("check-history", "history.edn", in: course).output == "history.edn\tOk\n")
  }

  @Test func `Each fault has a command, and the log shows them in order`() throws {
    let cluster = try Cluster()
    defer { cluster.process.signal(SIGKILL) }
    let orders = ["pause 2", "resume 2", "slow 3 --delay 50ms", "drop 1-2 --rate 0.3", "kill 4"]
    var answers: [String] = []
    for order in orders {
      let words = ["cluster"] + order.components(separatedBy: " ") + ["--port", "\(cluster.port)"]
      let said = try LabProcess(words, in: cluster.course).wait()
      #expect(said.status == 0, "\(order): \(said.errors)")
      answers.append(said.output.trimmingCharacters(in: .newlines))
    }
    #expect(
      LabProcess.waitUntil {
        cluster.state?.nodes.map(\.process) == ["running", "running", "running", "down", "running"]
      })
    let log = try cluster.order("logs").output
    let positions = try answers.map { try #require(log.firstRange(of: $0), "\(log)").lowerBound }
    #expect(Set(positions).count == orders.count && positions == positions.sorted(), "\(log)")
    #expect(try cluster.order("logs", "2").output.contains("n2 has printed nothing"))
  }
}
