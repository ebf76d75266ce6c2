import Foundation
import TestSupport
import Testing

struct ProjectCheckTests {
  @Test(arguments: [false, true])
  func `A broken check or workload is named, and never passes`(isPython: Bool) throws {
    let project = try NewProject(isPython: isPython)
    try project.declare(
      swift: """
        project.invariant("Traps") { $0.members.count != 1 || $0.nodes[7].total == 0 }
        project.invariant("Loops") { cluster in
          while cluster.members.count == 2 {}
          return true
        }
        project.goal("Not returned") { cluster in
          if cluster.members.count == 4 { _ = cluster.violation("noted") }
          return true
        }
        project.workload { client in
          if client.scenario == "astray" { client.node = 9 }
          return client.scenario == "silent" ? nil : .read
        }
        for (name, size) in [("traps", 1), ("loops", 2), ("silent", 3), ("astray", 3), ("noted", 4)] {
          project.scenario(name, nodes: [size])
        }
        """,
      python: """
        project.invariant("Traps")(lambda c: len(c.members) != 1 or c.nodes[7].total == 0)
        @project.invariant("Loops")
        def loops(cluster):
            while len(cluster.members) == 2: pass
            return True
        @project.goal("Not returned")
        def noted(cluster):
            if len(cluster.members) == 4: cluster.violation("noted")
            return True
        @project.workload
        def request(client):
            if client.scenario == "astray": client.node = "n9"
            return None if client.scenario == "silent" else Read()
        for name, size in [("traps", 1), ("loops", 2), ("silent", 3), ("astray", 3), ("noted", 4)]:
            project.scenario(name, nodes=size)
        """)
    let results = try project.results(seeds: 1)
    for (name, outcome, text) in [
      ("traps", "crashed", "in the invariant \"Traps\""), ("traps", "crashed", project.checks),
      ("loops", "hung", "in the invariant \"Loops\""), ("silent", "notExercised", "sent no request"),
      ("astray", "undecided", "n9"), ("noted", "failed", "Not returned: noted"),
    ] {
      let result = try #require(results[name])
      #expect(result.outcome == outcome && result.message.contains(text), "\(name): \(result)")
    }
  }

  @Test(arguments: [
    ("project.scenario('Chaos')", 3, "used twice"), ("project.scenario('../x')", 3, "its name must"),
    ("project.scenario('x', nodes=65)", 3, "from 1 to 64"),
    ("project.scenario('x', faults=['fire'])", 3, "'partition'"),
    ("project = Project(Server); project.scenario('x')", 3, "checks nothing"),
    (
      "from labkit.project.history import ok, write; project.check_linearizability(lambda *_: ok([write(1, 1)]))",
      4, "no read"
    ),
    ("project.invariant(totals_are_equal)", 3, "needs a name"),
    ("project.goal('x')(lambda _: None)", 1, "returned None"),
  ])
  func `A wrong declaration says what is wrong`(statement: String, status: Int32, text: String) throws {
    let project = try NewProject(isPython: true)
    try project.declare(python: statement)
    let run = try project.lab("test", "--seeds", "1")
    #expect(run.status == status && run.screen.contains(text), "\(run.screen)")
  }

  @Test(arguments: [(false, false), (false, true), (true, false), (true, true)])
  func `The history checkers find stale reads at backups, and none at the primary`(
    isPython: Bool, isTransactional: Bool
  ) throws {
    let project = try NewProject(isPython: isPython)
    try project.replace("total +=", with: "total =", in: project.server)
    try project.declare(
      swift: """
        let register = Project(Server.self)
        register.workload { client in
          let writes = client.random(in: 0...1) == 0
          if writes || client.scenario == "primary" { client.node = 1 }
          return writes ? .add(amount: client.unique) : .read
        }
        register.\(isTransactional ? "checkTransactions(.strictSerializable)" : "checkLinearizability") { request, reply in
          switch (request, reply) {
          case (.add(let value), _): .ok([.write("x", value)])
          case (_, .total(let value)): .ok([.read("x", value == 0 ? nil : value)])
          default: nil
          }
        }
        for name in ["primary", "backups"] { register.scenario(name, faults: [.crash, .pause]) }
        if true { return register }
        """,
      python: """
        from labkit.project import history
        project = Project(Server)
        @project.workload
        def request(client):
            writes = client.randint(0, 1)
            if writes or client.scenario == "primary": client.node = "n1"
            return Add(client.unique) if writes else Read()
        @project.\(isTransactional ? "check_transactions('strict_serializable')" : "check_linearizability")
        def entry(request, reply):
            if isinstance(request, Add): return history.ok([history.write("x", request.amount)])
            return reply and history.ok([history.read("x", reply.value or None)])
        for name in ["primary", "backups"]: project.scenario(name, faults=["crash", "pause"])
        """)
    let results = try project.results()
    #expect(results.mapValues(\.outcome) == ["primary": "passed", "backups": "failed"], "\(results)")
    #expect(results["backups"]?.message.contains(isTransactional ? "erializab" : "Linearizability") == true)
  }

  /// Each scenario has one fault, and the nodes watch for one symptom.
  @Test(arguments: [
    ("'restart' in n.seen", ["crash"]), ("'duplicate' in n.seen", ["duplication"]),
    ("n.id != 'n1' and c.disk(n.id)['boots'] > 1", []),
    ("'late' in n.seen", ["clock_skew", "delay", "pause"]),
    ("len(c.nodes) == 1", ["permanent_crash"]),
    (
      "n.id == 'n2' and any(i not in n.seen for i in range(min(60, c.disk('n1').get('sent', 0) - 1)))",
      ["loss", "partition"]
    ),
  ])
  func `A scenario has the faults that it chose, and no others`(symptom: String, causes: [String]) throws {
    let project = try NewProject(isPython: true)
    try project.write(
      """
      from typing import get_args
      from labkit.project import Fault, Project, ProjectNode

      class Watcher(ProjectNode):
          def __init__(self, node_id, members): self.id, self.seen = node_id, set()
          def start(self, disk, context):
              self.sent, self.boots = disk.get("sent", 0), disk.get("boots", 0) + 1
              context.persist("boots", self.boots)
              if self.boots > 1: self.seen.add("restart")
              context.set_timer("send", 25)
          def timer_fired(self, timer, context):
              context.send((self.sent, context.wall_ms), "n2" if self.id == "n1" else "n1")
              self.sent += 1
              context.persist("sent", self.sent)
              context.set_timer("send", 25)
          def receive(self, message, sender, context):
              if message in self.seen: self.seen.add("duplicate")
              if context.wall_ms - message[1] > 20: self.seen.add("late")
              self.seen |= {message, message[0]}
          def handle(self, request, token, context): pass

      def make_project():
          project = Project(Watcher)
          project.goal("Quiet")(lambda c: not any(\(symptom) for n in c.nodes))
          for fault in get_args(Fault):
              project.scenario(fault, nodes=2, clients=0, faults=[fault], victims=["n1"])
          return project
      """, to: project.checks)
    let failed = try project.results(seeds: 12).filter { $0.value.outcome != "passed" }
    #expect(
      failed.keys.sorted() == causes && failed.values.allSatisfy { $0.outcome == "failed" }, "\(failed)")
  }
}
