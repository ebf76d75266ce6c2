import Builds
import CourseFolder
import Curriculum
import Diagnosis
import Languages
import Localization
import Runner
import Testing

@Suite("The replay of a run whose program ends", .serialized, .courseFolder)
struct ProgramEndTests {
  /// Reading an `Int` from disk as a `UInt` traps only when the nodes share a process: as bytes, it decodes.
  private static let source: String = """
    import LabKit

    struct Ping: NodeMessage {
      var round: Int
      var seen: CausalContext
      var kind: String { "ping" }
    }

    struct Pinger: Node {
      typealias Message = Ping
      typealias Request = NoOutput
      typealias Reply = NoOutput
      typealias Output = NoOutput
      var seen = CausalContext.none
      var status: NoStatus { NoStatus() }

      init(id: NodeID, members: [NodeID]) {}
      mutating func start(from disk: Disk, _ context: inout Context<Self>) {
        _ = disk.value(UInt.self, under: "boot")
        _ = seen.content(as: [String].self)
        context.persist(1, under: "boot")
        if context.id == 1 { context.send(Ping(round: 1, seen: CausalContext(41)), to: 2) }
      }
      mutating func receive(_ message: Ping, from sender: NodeID, _ context: inout Context<Self>) {
        seen = message.seen
        precondition(seen.content(as: Int.self) == 41 && seen.content(as: [String].self) == nil)
        precondition(message.round < 3, "too many rounds")
        context.send(Ping(round: message.round + 1, seen: seen), to: sender)
      }
      mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {}
      mutating func handle(_ request: NoOutput, replyTo token: Token, _ context: inout Context<Self>) {}
    }

    struct Basket: ShoppingCart {
      var items: Set<String> = ["tea"]
      mutating func add(_ item: String) {}
      mutating func remove(_ item: String) {}
      mutating func merge(_ other: Basket) {}
    }

    NodeHost.run(NodeProgram("ping", Pinger.self), NodeProgram("basket", CartProbe<Basket>.self))
    """

  private func scenario(of program: String = "ping", _ body: @escaping @Sendable (Trial) throws -> Void)
    -> Scenario
  {
    Scenario("0.end", "the program ends", points: 1, program: program, clusterSizes: [2]) { trial in
      trial.boot(trial.nodes)
      try trial.advance(milliseconds: 0)
      try body(trial)
      try trial.advance(milliseconds: 1_000)
    }
  }

  /// One test, so that the program is built once.
  @Test func `The message, the trace and the inspection are of one run`() throws {
    let student = try StudentCourse()
    try student.write(Self.source, to: "../\(student.suite.product)/main.swift")
    var course = student.course
    course.replacesFixedFiles = false
    let runner = SuiteRunner(program: try WeekBuild(student.suite, in: course).build(), baseSeed: 1)
    try expectTrapInMessageHandler(runner)
    try expectWrongTypeOnDisk(runner)
    let carts = runner.inspect(scenario(of: "basket") { _ in }, seed: 1).inspection
    #expect(carts?.handlers.first?.fields.map { $0.value?["0"]?["items"]?["tea"]?.text } == ["tea"])
  }

  private func expectTrapInMessageHandler(_ runner: SuiteRunner) throws {
    // A checker that saw the previewed records would end the run before the trap.
    let scenario = scenario { $0.observe(.everything) { _ in throw Undecided("a checker saw a preview") } }
    let run = runner.inspected(runner.replay(scenario, seed: 1, recorded: .crashed), of: scenario, seed: 1)
    let message = try #require(run.message).english
    #expect(message.hasPrefix("the node trapped in a handler of n2: Precondition failed: too many rounds"))
    let records = try TraceText.records(run.trace)
    #expect(records.count(where: \.isEvent) == 5)
    #expect(records.last?.text.english.hasPrefix("n2 ← ping (round 3") == true)
    #expect(records.contains { $0.source != nil })

    let inspection = try #require(run.inspection)
    let warning: [Text] = ["content(as:) returned nil: the causal context holds a Int, not a Array<String>"]
    let warnings: [[Text]?] = inspection.handlers.map(\.warnings) + [inspection.lastWarnings]
    #expect(warnings == [nil, nil, warning, warning, warning])
    let last = try #require(inspection.handlers.last)
    #expect(last.fields.first { $0.keys == ["seen"] }?.value?.text == "41")
    #expect(last.effects.first?.edits.first?.value?.payload.text(columns: 80) == "(round 3, seen 41)")
  }

  private func expectWrongTypeOnDisk(_ runner: SuiteRunner) throws {
    let scenario = scenario { trial in
      trial.crash(1)
      trial.boot(1)
    }
    let run = runner.replay(scenario, seed: 1, recorded: .crashed)
    let message = try #require(run.message)
    #expect(
      message.english.contains(#"of n1: Fatal error: disk: the value under "boot" is a Int, not a UInt"#))
    #expect(Set(message.values).isSuperset(of: ["boot", "Int", "UInt"]))
    #expect(try TraceText.records(run.trace).last?.text.english == "n1 starts, boot 2")
  }
}
