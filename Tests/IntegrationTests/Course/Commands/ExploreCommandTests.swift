import Foundation
import Glibc
import TestSupport
import Testing

struct ExploreCommandTests {
  private func lastPlan(of result: LabProcess.Result) throws -> [String: Any] {
    try #require((Document(result.output).top["plans"] as? [[String: Any]])?.last, "\(result.errors)")
  }

  @Test(arguments: [
    (["--elections", "1"], "complete", 0), (["--elections", "0"], "notExercised", 4),
    (["--max-states", "50"], "stopped", 5),
    (["--max-memory", "1"], "stopped", 5),
  ])
  func `Only a search that has seen every state and a leader is complete`(
    options: [String], outcome: String, status: Int32
  ) throws {
    let result = try LabProcess(
      ["explore", "1a", "--plan", "elections", "--json"] + options, in: PreparedCourse.copy()
    ).wait()
    #expect(
      try result.status == status && lastPlan(of: result)["outcome"] as? String == outcome, "\(result.errors)"
    )
  }

  @Test func `A counterexample is an ordinary failure, and passes after the fix`() throws {
    let course = try PreparedCourse.copy(.broken)
    let result = try LabProcess.run("explore", "1A", "--json", in: course)
    #expect(try result.status == 1 && lastPlan(of: result)["steps"] as? Int == 1)
    #expect(result.errors.contains(/(?s)Raft\+\w+\.swift:\d+.*1A.explore failed/), "\(result.errors)")
    #expect(FileManager.default.fileExists(atPath: course.path + "/.lab/failures/1-1A.explore.html"))
    #expect(try LabProcess.run("status", in: course).output.contains(/#1 +failed +seed/))
    for option in ["--step", "--whole"] {
      #expect(try LabProcess.run("replay", option, in: course).output.contains("still fails"))
    }
    try PreparedCourse.write(.solution, in: course)
    #expect(try LabProcess.run("replay", in: course).status == 0)
    try PreparedCourse.write(.starter, in: course)
    #expect(try LabProcess.run("explore", "1A", in: course).output.contains("not implemented yet"))
  }

  @Test(arguments: [
    ("grant-sent-before-vote-persisted", "votes", "A crash interrupted this handler"),
    ("commits-earlier-term-by-counting", "figure8", "committed it by counting replicas"),
  ])
  func `It finds a crash between two effects, and Figure 8, in Python`(
    mutant: String, plan: String, text: String
  ) throws {
    let course = try PythonCourse("week1")
    try #require(
      try course.shell("git apply '\(LabProcess.repository.path)/Tests/Python/Mutants/week1/\(mutant).patch'")
        .status == 0)
    let result = try course.lab("explore", "1C", "--plan", plan)
    #expect(result.status == 1 && result.screen.contains(text), "\(result.output)")
  }

  @Test func `An interrupt ends it without a verdict`() throws {
    let process = try LabProcess(["explore", "1A", "--elections", "9", "--json"], in: PreparedCourse.copy())
    try #require(LabProcess.waitUntil(seconds: 300) { process.errorsSoFar.contains("bounds:") })
    process.signal(SIGINT)
    let result = process.wait()
    #expect(result.status == 130 && result.output.isEmpty && result.errors.contains("interrupted after"))
  }

  @Test(arguments: [
    ["1D"], [], ["1A", "--crashes", "1"], ["1A", "--plan", "none"], ["1A", "--elections", "101"],
    ["1A", "--nodes", "5"],
  ])
  func `What does not apply is refused`(arguments: [String]) throws {
    #expect(try LabProcess(["explore"] + arguments, in: PreparedCourse.copy()).wait().status == 64)
  }

  /// n1 sends one message to each other node, which notes it. So the states are the subsets that have arrived.
  @Test(arguments: [(3, 0, 4), (6, 0, 32), (3, 1, 12)])
  func `A cluster has the states that one can count by hand`(nodes: Int, duplicates: Int, states: Int) throws
  {
    let project = try NewProject(isPython: true)
    try project.write(
      """
      from labkit.project import Project, ProjectNode

      class Counter(ProjectNode):
          def __init__(self, node_id, members): self.count, self.others = 0, members[1:] * (node_id == "n1")
          def start(self, disk, context): context.send("hello", self.others)
          def receive(self, message, sender, context): self.count += 1

      def make_project():
          project = Project(Counter)
          project.invariant("At most twice")(lambda cluster: all(node.count <= 2 for node in cluster.nodes))
          project.scenario("quiet", clients=0)
          return project
      """, to: project.checks)
    let result = try project.lab("explore", "--nodes", "\(nodes)", "--duplicates", "\(duplicates)", "--json")
    #expect(try result.status == 0 && lastPlan(of: result)["states"] as? Int == states)
    #expect(try lastPlan(of: project.lab("explore", "--duplicates", "2", "--json"))["steps"] as? Int == 3)
  }

  @Test(arguments: [
    ("self.ticks += 1; self.bad = self.ticks == 1; self.bad or context.send(1, 'n2')", 1, "Never bad"),
    ("self.ticks += 1; context.send(1 / (2 - self.ticks), 'n2')", 1, "ZeroDivisionError"),
    ("self.ticks or context.send('once', context.id); self.ticks = 1", 0, "complete"),
    ("pass", 4, "No step is possible"),
  ])
  func `Invariants see a silent timer, a later trap replays, and a message to oneself arrives once`(
    timer: String, status: Int32, text: String
  ) throws {
    let project = try NewProject(isPython: true)
    try project.write(
      """
      from labkit.project import Project, ProjectNode

      class Ticker(ProjectNode):
          def __init__(self, node_id, members): self.ticks, self.got, self.bad = 0, 0, False
          def start(self, disk, context): context.set_timer("tick", 100)
          def timer_fired(self, timer, context):
              \(timer)
              context.set_timer("tick", 100)
          def receive(self, message, sender, context): self.got += message == "once"

      def make_project():
          project = Project(Ticker)
          project.invariant("Never bad")(lambda c: not any(n.bad or n.got > 1 for n in c.nodes))
          project.scenario("quiet", clients=0, faults=["duplication"])
          return project
      """, to: project.checks)
    let result = try project.lab("explore")
    #expect(result.status == status && result.screen.contains(text), "\(result.output)")
  }

  @Test(arguments: [false, true])
  func `A project's invariant keeps its memory along each run, and not across runs`(isPython: Bool) throws {
    let project = try NewProject(isPython: isPython)
    try project.declare(
      swift: """
        project.invariant("Never decreases", memory: 0) { cluster, highest in
          highest = max(highest, cluster[1]?.total ?? 0)
          return cluster[1]?.total ?? highest == highest
        }
        """,
      python: """
        @project.invariant("Never decreases", memory=[0])
        def grows(cluster, highest):
            if cluster["n1"]: highest[0] = max(highest[0], cluster["n1"].total)
            return not cluster["n1"] or cluster["n1"].total == highest[0]
        """)
    #expect(try project.lab("explore").status == 0)
    try project.forgetToPersist()
    let plan = try lastPlan(of: project.lab("explore", "--json"))
    #expect(
      plan["steps"] as? Int == 2 && (plan["violation"] as? String)?.hasPrefix("Never decreases") == true)
    #expect(try project.lab("replay").output.contains("still fails"))
    guard !isPython else { return }
    try project.replace(
      "  let id:",
      with: "static func == (a: Self, b: Self) -> Bool { true }\nfunc hash(into: inout Hasher) {}\nlet id:",
      in: project.server)
    let merged = try project.lab("explore")
    #expect(merged.status == 5 && merged.screen.contains("differ in total"), "\(merged.output)")
  }
}
