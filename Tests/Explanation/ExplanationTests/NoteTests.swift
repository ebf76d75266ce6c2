import Checkers
import Diagnosis
import Foundation
import LabKit
import Runner
import Stories
import TerminalOutput
import Testing

/// What "Worth checking" says about one node, whose fields each test makes up.
struct NoteTests {
  private struct SilentNode: Node {
    typealias Message = NoMessage
    typealias Request = PlacementRequest
    typealias Reply = PlacementReply
    typealias Output = NoOutput

    let status = NoStatus()

    init(id: NodeID, members: [NodeID]) {}

    func start(from disk: Disk, _ context: inout Context<Self>) {
      context.setTimer("tick", after: .milliseconds(300))
      context.persist(0, under: "state")
    }

    func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
      context.setTimer("tick", after: .milliseconds(300))
    }

    func receive(_ message: NoMessage, from sender: NodeID, _ context: inout Context<Self>) {}
    func handle(_ request: Request, replyTo token: Token, _ context: inout Context<Self>) {}
  }

  /// `fields` has the updates of each handler: the start, a request or a restart, and three timers.
  private func screen(
    _ fields: [[String: String?]], disk: [String: String?] = [:], restarts: Bool = false,
    outcome: Runner.Outcome = .failed, isPrevented: Bool = true, volatile: Set<String> = []
  ) throws -> String {
    let world = World<NoMessage>(SilentNode.self, count: 1, seed: 1)
    try world.perform(.boot(node: 1))
    _ = try world.advance(until: 5_000)
    let body = PlacementRequest.remove(NodeID(1)).wireBytes
    let commands: [WorldCommand] =
      restarts
      ? [.crash(node: 1), .boot(node: 1)]
      : [.request(node: 1, client: 7, operation: 1, atMicroseconds: 5_000, body: body)]
    for command in commands { try world.perform(command) }
    _ = try world.advance(until: 1_000_000)
    func updates(_ lines: [String: String?]) -> [[String: String]] {
      lines.map { ["path": $0, "text": $1].compactMapValues(\.self) }
    }
    let handlers = fields.enumerated().map { index, lines -> [String: Any] in
      let effects = [[:], disk].map {
        ["receiver": 0, "contents": "", "disk": updates($0), "callers": [], "addresses": []] as [String: Any]
      }
      return [
        "node": 1, "number": index + 1, "microseconds": 0, "prints": [], "fields": updates(lines),
        "effects": effects,
      ]
    }
    let json = try JSONSerialization.data(withJSONObject: ["handlers": handlers, "lastPrints": []])
    var facts = RunFacts(
      week: "toy", scenario: "toy", title: "toy", seed: 1, nodeCount: 1, program: "toy", property: "toy",
      section: nil,
      evidence: "", concernedNodes: [1], descriptions: PlainDescriptions())
    (facts.kind, facts.subjects) = (.progress, [Subject(.view, 6)])
    if !restarts { facts.witnesses = [.event(node: 1, microseconds: 5_000)] }
    var story = FailureStory(scenario: "toy", outcome: outcome, message: "")
    story.picture = try RunPicture(
      trace: world.takeTrace(), about: facts, inspection: JSONDecoder().decode(Inspection.self, from: json),
      experiments: Experiments {
        isPrevented && $0 == .skipCrashes(atMicroseconds: 5_000)
      } volatileFields: {
        volatile
      })
    return story.lines(columns: 200).map(\.text).joined(separator: "\n")
  }

  @Test func `An unanswered request was ignored, is still kept, or was dropped`() throws {
    let kept: [String: String?] = ["waiting[0]": "(version 0, token c7#1)"]
    #expect(try screen([[:], [:]]).contains("n1 did not answer, keep or forward the request of 5 ms"))
    #expect(
      try screen([[:], kept]).contains("still keeps the unanswered request of 5 ms: waiting[0]: (version 0"))
    #expect(try screen([[:], kept, ["waiting[0]": nil]]).contains("dropped the request of 5 ms at 300 ms"))
  }

  @Test(arguments: [
    (["state.epoch": "6"], true, false), (["state.epoch": "5"], false, true),
    (["state.other": "6"], false, false), (["state": "12 B"], false, false),
  ])
  func `A lost field is said to be on the disk, or missing there, only in clear cases`(
    disk: [String: String], isFound: Bool, isMissing: Bool
  ) throws {
    let screen = try screen([["epoch": "6"], ["epoch": "0"]], disk: disk, restarts: true)
    #expect(screen.contains("did not restore: epoch: 6 → 0"))
    #expect(screen.contains("The disk did have state.epoch") == isFound)
    #expect(screen.contains("That value of epoch was not on the disk") == isMissing)
  }

  @Test func `A lost field is not blamed if the run also fails without the crash`() throws {
    let screen = try screen([["epoch": "6"], ["epoch": "0"]], restarts: true, isPrevented: false)
    #expect(screen.contains("epoch: 6 → 0") && !screen.contains("Worth checking") && !screen.contains("◀"))
  }

  @Test(arguments: [false, true])
  func `A loss that passing seeds have too marks no step as wrong`(isUsual: Bool) throws {
    let screen = try screen(
      [["epoch": "6"], ["epoch": "0"]], disk: ["state.epoch": "6"], restarts: true,
      volatile: isUsual ? ["epoch"] : [])
    #expect(screen.contains("Restarts in passing seeds lose such fields too") == isUsual)
    #expect(screen.contains("n1 restarts, boot 2 ◀") == !isUsual, "\(screen)")
  }

  @Test func `A set is shown whole, although its members came one by one`() throws {
    let screen = try screen([["votes{n1}": ""], ["votes{n2}": ""], ["votes{n1}": nil]])
    #expect(screen.contains("votes: {n1} → {n1, n2} → {n2}"), "\(screen)")
  }

  @Test(arguments: [Runner.Outcome.failed, .crashed])
  func `Fields are shown with their earlier values, and settings last`(outcome: Runner.Outcome) throws {
    let start = ["allowance": "14", "budget": "500", "spent": "0", "jobs[1]": "2"]
    let screen = try screen([start, ["budget": "514"], ["budget": "528"]], outcome: outcome)
    #expect(screen.contains("budget: 500 → 514 → 528; spent: 0; allowance: 14\n"), "\(screen)")
  }
}
