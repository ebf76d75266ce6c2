import Diagnosis
import Foundation
import Languages
import Runner
import Stories
import StudentCommands
import TerminalOutput
import Testing
import WeekDiagrams
import Weeks

@Suite("Looking inside a node", .serialized, .courseFolder)
struct InspectionTests {
  private func explain(_ student: StudentCourse) throws -> (result: ScenarioResult, screen: String) {
    let runner = SuiteRunner(program: try student.build(), baseSeed: 1)
    let result = runner.run(try student.scenario("1A.elect"), seeds: 1)
    let explanation = try #require(Explanation(result, runner: runner, effort: .none))
    let story = explanation.story(with: try explanation.picture(in: student.suite))
    return (result, story.lines(columns: 110).map(\.text).joined(separator: "\n"))
  }

  @Test(arguments: [false, true])
  func `Prints, fields and the disk belong to their handler, and prints are bounded`(isApart: Bool) throws {
    let student = try StudentCourse()
    try student.write(#"let filler = String(repeating: "x", count: 2_000_000)"#, to: "Filler.swift")
    try student.inHeartbeat(#"print("beat \(id) \(currentTerm)"); print(filler)"#)
    let runner = SuiteRunner(program: try student.build(), baseSeed: 1, mode: .student(isApart: isApart))
    let scenario = try student.scenario("1A.elect")
    let result = runner.run(scenario, seeds: 3)
    #expect(result.outcome == .passed && result.hasPrinted)

    let run = runner.inspected(runner.replay(scenario, seed: 1, recorded: .passed), of: scenario, seed: 1)
    let facts = RunFacts(suite: student.suite, scenario: scenario, seed: 1, result: run)
    let picture = try RunPicture(trace: run.trace, about: facts, inspection: run.inspection)
    let printing = picture.events.filter { $0.prints != nil }
    #expect(printing.map(\.id) == picture.events.filter { $0.label == "heartbeat" }.map(\.id))
    let beat = try #require(printing.first)
    #expect(beat.prints?.first == "beat n\(beat.node) 1")
    #expect(beat.prints?.last == "…" && beat.prints?.joined().count ?? 0 < 5_000)

    let election = try #require(picture.events.first { $0.changes.contains { $0.field == "term" } })
    #expect(election.fields?.contains { ($0.path, $0.before, $0.after) == ("currentTerm", "0", "1") } == true)
    #expect(election.disk?.contains { $0.after == "1" } == true)
    guard !isApart else { return }
    let send = try #require(beat.effects.first { $0.kind == .send })
    #expect(send.callers?.first == send.source && send.callers?.last?.hasPrefix("Raft/Raft.swift:") == true)
  }

  @Test func `A message from a provided node has its contents`() throws {
    let student = try StudentCourse(of: Suites.week3)
    let runner = SuiteRunner(program: try student.build(), baseSeed: 1)
    let scenario = try student.scenario("3B.calm")
    let run = runner.inspected(runner.replay(scenario, seed: 1, recorded: .passed), of: scenario, seed: 1)
    let facts = RunFacts(suite: student.suite, scenario: scenario, seed: 1, result: run)
    let diagram = try RunPicture(trace: run.trace, about: facts, inspection: run.inspection)
    let received = diagram.messages.filter {
      facts.isGiven($0.from) && !facts.isGiven($0.to) && !$0.arrivals.isEmpty
    }
    #expect(!received.isEmpty && received.allSatisfy { $0.contents != nil })
  }

  @Test func `A print cannot pass for the crash report, and survives the trap`() throws {
    let student = try StudentCourse()
    try student.inHeartbeat(
      #"print("Fatal error: only a print"); var big = Int.max; big += currentTerm; print(big)"#)
    let (result, screen) = try explain(student)
    #expect(result.outcome == .crashed)
    #expect(
      result.message?.english.contains("overflow") == true
        && result.message?.english.contains("only a print") == false)
    #expect(screen.contains("print: Fatal error: only a print"), "\(screen)")
  }

  @Test(arguments: ["3_000_000", "Int.max"])
  func `A slow or an endless handler is named with its line`(
    microseconds: String
  ) throws {
    let student = try StudentCourse()
    try student.write(
      """
      import Glibc
      func dawdle() {
        let start = clock()
        while clock() - start < \(microseconds) { var turn = 0; while turn < 5_000_000 { turn += 1 } }
      }
      """, to: "Slow.swift")
    try student.inHeartbeat("dawdle()")
    let (result, screen) = try withAbortUnblocked { try explain(student) }
    #expect(result.outcome == .hung)
    // The stack is one sample, which may lack the innermost function. The handler that called it is always there.
    #expect(screen.contains("Raft.timerFired(_:_:), Sources/Raft/Raft.swift:"), "\(screen)")
  }
}
