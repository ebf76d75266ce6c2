import TestSupport
import Testing

/// The exercise `ids`, rewritten to have two roles. The source numbers each request, and tells every sink.
struct RelayExercise {
  private static let contract = """
    from __future__ import annotations
    from dataclasses import dataclass
    from labkit.exercise import ExerciseNode

    @dataclass(frozen=True)
    class Publish: pass
    @dataclass(frozen=True)
    class Published: number: int
    @dataclass(frozen=True)
    class Note: number: int
    @dataclass(frozen=True)
    class Seen: number: int

    class SourceNode(ExerciseNode, requests={Publish: Published}, messages=[Note]): pass
    class SinkNode(ExerciseNode, outputs=[Seen], messages=[Note]): pass

    """

  private static let nodes = """
    from ids.contract import Note, Published, Seen, SinkNode, SourceNode

    class Source(SourceNode):
        def __init__(self, node_id, members):
            self.sinks = members[1:]
        def start(self, disk, context):
            self.count = disk.get("count", 0)
        def receive(self, message, sender, context):
            pass
        def handle(self, request, token, context):
            self.count += 1
            context.persist("count", self.count)
            context.send(Note(self.count), self.sinks)
            context.reply(Published(self.count), token)

    class Sink(SinkNode):
        def __init__(self, node_id, members):
            pass
        def start(self, disk, context):
            pass
        def receive(self, message, sender, context):
            context.output(Seen(message.number))
            context.send("x" * 500, sender)

    """

  private static let declarations = """
    from labchecks import Exercise, Output, Received, Restart, Sent
    from ids.contract import Note, Publish, SinkNode, SourceNode

    exercise = Exercise("Relay", outage_ms=0)
    exercise.stage("IA", "Relay", minutes=10)
    relay = exercise.roles({"source": SourceNode, "sink": SinkNode})
    relay.workload(lambda run, client: Publish())
    NODES = {"source": 1, "sink": [2, 3]}
    SCRIPTED = {"points": 1, "nodes": NODES, "clients": 0, "rounds": 0, "recovery_ms": 1, "seeds": 11}

    def seen(run, node="n2"):
        return [each.value.number for each in run.outputs if each.node == node]

    def publish(run, count):
        for _ in range(count):
            run.call("n1", Publish())


    """

  let exercise: NewExercise

  /// A student's folder `try` has the solution.
  init(checks: String) throws {
    exercise = try NewExercise()
    try exercise.run(
      "cd exercises/ids && rm -r private_checks.py mutants shortcuts steps* step-mutants; true")
    try exercise.write(Self.contract, to: NewExercise.contract)
    try exercise.write(Self.nodes, to: NewExercise.solution)
    try exercise.write(Self.nodes, to: "starter/python/" + NewExercise.server)
    try exercise.write(
      "from ids.server import Sink, Source\nPROGRAMS = {\"source\": Source, \"sink\": Sink}\n",
      to: "starter/python/src/programs.py")
    try exercise.write(Self.declarations + checks + "\n", to: "checks.py")
  }

  func start() throws { try exercise.run("mkdir try && cd try && lab start ids") }

  /// Runs a line in the student's folder, and returns what it printed as one line.
  @discardableResult
  func run(_ line: String, status: Int32 = 0) throws -> String {
    try exercise.run("cd try && " + line, status: status).replacing(/\s+/, with: " ")
  }
}
