import Foundation
import TestSupport
import Testing

/// Roles, checks that see messages, and scripts that steer links.
struct MessageCheckTests {
  /// A failed `assert` in a check is an error of `lab test`.
  private static let steering = """
    @relay.script("Steering", only="IA.steer", sees_messages=True)
    def steers(run):
        "Held messages arrive as the script says."
        assert run.nodes("source") == ["n1"] and run.nodes("sink") == run.members[1:]
        run.hold("source", "sink", one_way=True)
        start_ms = run.now_ms
        assert run.wait_for_message(within_ms=20) is None and run.now_ms == start_ms + 20
        publish(run, 4)
        run.wait(100)
        first, second, third, fourth = run.held(Note, receiver="n2")
        assert first.follows_persist and not seen(run)
        assert run.wait_for_message(Note, receiver="n2") == first
        run.deliver(third)
        run.duplicate(first)
        run.drop(second)
        assert run.held(receiver="n2") == [first, first, fourth]
        run.deliver(first)
        run.pause("sink")
        run.deliver(first)
        assert seen(run) == [3, 1]
        run.resume("n2")
        assert seen(run) == [3, 1, 1]
        run.hold("n2", "n1")
        run.release("n1", "n2", one_way=True)
        own = run.wait_for_message(sender="n2")
        assert seen(run) == [3, 1, 1, 4] and not seen(run, "n3")
        assert own.value is None and 500 < own.size < 520 and not own.follows_persist
        return True

    @relay.goal("Holds and pauses end", only="IA.steer")
    def ends(run):
        "The script's faults are over."
        assert sorted(seen(run, "n3")) == [1, 2, 3, 4]
        return True

    @relay.invariant("Latency", only="IA.network", on=Received)
    def has_latency(run, event):
        "Messages take as long as the scenario says."
        assert 50 <= round(event.time_ms - event.sent.time_ms, 3) <= 90
        return True

    @relay.script("Loss and order", only=["IA.network", "IA.fifo"], sees_messages=True)
    def keeps_order(run):
        "Links keep their order, also across a hold and a pause."
        if run.scenario == "IA.fifo":
            run.hold("n1", "n2")
            publish(run, 10)
            run.pause("n2")
            run.release()
            publish(run, 10)
            run.resume("n2")
        publish(run, 60)
        run.wait(200)
        assert seen(run) == sorted(seen(run))
        assert len(seen(run)) == 80 if run.scenario == "IA.fifo" else 10 < len(seen(run)) < 50
        return True

    @relay.invariant("Victims", only="IA.crashes", on=Restart)
    def restarts(run, event):
        "Only sinks restart."
        assert run.role(event.node) == "sink"
        run.memory[event.node] = True
        return True

    @relay.goal("Restarts are seen", only="IA.crashes")
    def sees_restarts(run):
        "Requests go to the source, and the invariant sees restarts."
        assert {each.node for each in run.operations} == {"n1"} and run.memory
        return True

    relay.scenario("IA.steer", "steering", **SCRIPTED)
    relay.scenario("IA.fifo", "order", fifo=True, **SCRIPTED)
    relay.scenario("IA.network", "loss", fifo=True, loss_percent=50, latency_ms=(50, 90), **SCRIPTED)
    relay.scenario("IA.crashes", "crashes", points=1, nodes=NODES, faults=["crash"], victims=["sink"], seeds=11)
    """

  private static let uniqueNumbers = """
    @relay.invariant("Numbers are unique", on=Sent)
    def is_unique(run, event):
        "No number is sent twice to a sink."
        if not isinstance(event.value, Note):
            return True
        first = run.memory.setdefault((event.receiver, event.value), event)
        return first is event or run.violation("{0} repeats a number.", event.sender, events=[first, event])

    @relay.script("A message is late", sees_messages=True)
    def delays(run):
        "A sink loses one message, and gets another one twice."
        run.hold("source", "sink")
        publish(run, 1)
        run.drop(run.held(receiver="n2")[0])
        run.duplicate(run.held(receiver="n3")[0])
        return True

    relay.scenario("IA.crashes", "crashes", points=1, nodes=NODES, faults=["crash"], victims=["source"])
    """

  @Test(.needsSandbox) func `Scripts steer messages alike in a test and in the grader`() throws {
    let relay = try RelayExercise(checks: Self.steering)
    try relay.start()
    #expect(try relay.run("lab test --seed 1").contains("4 of 4 points"))
    #expect(try relay.run("lab read IA-reference").contains(/1 × `?source`?, 2\/3 × `?sink`?.*FIFO/))
    try RunningWorkshop.fillInForm(of: "ids", in: relay.exercise.term.folder.appendingPathComponent("try"))
    try relay.exercise.run("mkdir -p in/ana && cp -R try/ids in/ana && lab grade in --week ids")
    #expect(try relay.exercise.grades() == ["ana": "4.0"])
  }

  @Test func `Messages that a crash has destroyed are not held`() throws {
    let relay = try RelayExercise(
      checks: """
        @relay.script("A paused sink restarts", sees_messages=True)
        def restarts(run):
            "Its waiting messages are gone."
            run.pause("n2")
            publish(run, 3)
            run.wait(100)
            run.restart("n2")
            run.hold("n1", "n2")
            publish(run, 1)
            run.wait(100)
            assert [each.value for each in run.held(receiver="n2")] == [Note(4)]
            return True

        relay.scenario("IA.restart", "restart", **SCRIPTED)
        """)
    try relay.start()
    #expect(try relay.run("lab test --seed 1").contains("1 of 1 point"))
  }

  @Test func `A violation at a message marks its handler, and the run shrinks and replays`() throws {
    let relay = try RelayExercise(checks: Self.uniqueNumbers)
    try relay.start()
    try relay.run("sed -i /context.persist/d ids/\(NewExercise.server)")
    let screen = try relay.run("lab test --seed 1 --seeds 4", status: 1)
    #expect(screen.contains(/shrunk from \d+ to \d+ events on 4 nodes; n1 source, n2–n4 sink/), "\(screen)")
    let marked = try #require(screen.firstMatch(of: /@(\d+) [^@]* asks n1: Publish\(\)[^@]*◀/), "\(screen)")
    #expect(screen.contains("@\(marked.1) ◀ This handler of n1 breaks the rule."), "\(screen)")
    let replayed = try relay.run("lab replay", status: 1)
    for part in ["still fails", "to n2: the scenario drops it", "duplicated to n3", "◀"] {
      #expect(replayed.contains(part), "\(replayed)")
    }
  }

  @Test func `A screen does not present a wait that has ended as a missed deadline`() throws {
    let relay = try RelayExercise(
      checks: """
        @relay.script("Gives up")
        def gives_up(run):
            "It fails just after the time limit of a request that got its reply."
            for _ in range(20):
                run.call("n1", Publish(), within_ms=2000)
                run.wait(100)
            return run.violation("Too late.")

        relay.scenario("IA.late", "late", **SCRIPTED)
        """)
    try relay.start()
    let screen = try relay.run("lab test --seed 1 --seeds 1 --shrink-for 0s", status: 1)
    #expect(screen.contains("Too late.") && !screen.contains("deadline"), "\(screen)")
  }

  @Test(arguments: [
    ("nodes=NODES", "nodes=3", "nodes must give a count per role"),
    ("nodes=NODES", "nodes={'source': [1, 2], 'sink': 2}", "only the last role, sink, can have several"),
    ("[\"source\"])", "['sorce'])", "a victim must be a node or one of ['source', 'sink']"),
    ("points=1,", "points=1, latency_ms=(9, 3),", "the longest latency_ms must be"),
    ("on=Sent", "on=Note", "on must be some of Operation, Output, Sent, Received, Restart"),
    ("run.duplicate(run.held(receiver=\"n3\")[0])", "run.drop(run.messages[0])", "is not held"),
  ])
  func `An author's mistake is reported with its line`(old: String, new: String, error: String) throws {
    let relay = try RelayExercise(checks: Self.uniqueNumbers.replacing(old, with: new))
    let said = try relay.exercise.run("lab verify ids --scenarios IA --seeds 1; true")
    #expect(said.contains(error) && said.contains(/checks.py:\d+/), "\(said)")
  }

  @Test func `lab verify names a program that never runs, and refuses an unknown mutant`() throws {
    let author = try NewExercise()
    let verify = "lab verify ids --scenarios IA.crashes --seeds 1"
    #expect(try !author.run(verify).contains("no scenario runs"))
    let spare = "from labkit.exercise import ExerciseNode\nexercise.program('spare', ExerciseNode)\n"
    try author.write(author.read("checks.py") + spare, to: "checks.py")
    #expect(try author.run(verify, status: 5).contains(/checks.py:\d+: no scenario runs "spare"/))
    #expect(try author.run("lab verify ids --mutants --only nosuch", status: 64).contains("no mutant of ids"))
  }

  @Test func `Snapshots need no numbering of their own on FIFO links`() throws {
    let author = try NewExercise()
    let release = ReleasedData.folder.deletingLastPathComponent().path + "/0.5.0"
    try author.run(
      """
      cp -R '\(release)/own-exercises/exercises/snapshots' exercises && cd exercises/snapshots
      sed -i 's/Frame(self.posted.peer., body)/body/; /self.early.sender/,/self.taken.sender. += 1/c\\        for body in [message]:' \
        starter/python/src/snapshots/contract.py
      """)
    let verify = "lab verify snapshots --scenarios CA --seed 1"
    #expect(try author.run(verify, status: 1).contains("✘"))
    try author.run("sed -i 's/^COMMON = {/&\"fifo\": True, /' exercises/snapshots/checks.py")
    #expect(try author.run(verify, status: 5).contains("10 of 10 points"))
  }
}
