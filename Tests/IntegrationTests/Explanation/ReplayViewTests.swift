import Foundation
import TestSupport
import Testing

@Suite("lab replay --at and --field")
struct ReplayViewTests {
  private static let node = """
    from dataclasses import dataclass

    from gossip.contract import Accepted, BroadcastNode, Delivered


    @dataclass(frozen=True)
    class Rumor:
        value: int


    @dataclass(frozen=True)
    class Ack:
        value: int


    class Broadcaster(BroadcastNode):
        def __init__(self, node_id, members):
            self.peers = [member for member in members if member != node_id]
            self.open = set()

        def start(self, disk, context):
            context.set_timer("retry", 200)

        def handle(self, request, token, context):
            context.output(Delivered(request.value))
            context.reply(Accepted(), token)
            for peer in self.peers:
                self.open.add((peer, request.value))

        def timer_fired(self, timer, context):
            for peer, value in sorted(self.open):
                context.send(Rumor(value), peer)
            context.set_timer("retry", 200)

        def receive(self, message, sender, context):
            if isinstance(message, Rumor):
                context.output(Delivered(message.value))
                context.send(Ack(message.value), sender)
            else:
                self.confirm("<b>" + sender, message.value)

        def confirm(self, tagged, value):
            assert tagged != "</script><img src=x onerror=alert(1)>"
            self.open.remove((tagged[3:], value))

    """

  private let folder: URL

  init() throws {
    let course = try Scratch.folder()
    try #require(LabProcess.run("start", "gossip", "--python", in: course).status == 0)
    folder = course.appendingPathComponent("gossip")
  }

  private func lab(_ arguments: [String], status: Int32 = 1) throws -> String {
    let result = try LabProcess(arguments, in: folder, environment: ["COLUMNS": "80"]).wait()
    #expect(result.status == status, "\(result.errors)")
    return result.errors + result.output
  }

  @Test func `An exception is shrunk, and its event has one number in every view`() throws {
    try Data(Self.node.utf8).write(to: folder.appendingPathComponent("src/gossip/broadcast.py"))
    let screen = try lab(["test", "GA.faults", "--seed", "1"])
    let number = String(try #require(screen.firstMatch(of: /look: +lab replay 1 --at (\d+)/), "\(screen)").1)
    #expect(screen.contains("shrunk from") && screen.contains("duplicated"), "\(screen)")
    #expect(try screen.contains(Regex("@\(number) .* receives Ack .*✘")), "\(screen)")
    #expect(screen.contains(/With its «values»: self\.open«/), "\(screen)")

    let handler = try lab(["replay", "--at", number])
    #expect(handler.contains("event \(number) of \(number)") && handler.contains("✘ raises KeyError"))
    #expect(handler.contains(" 36 if isinstance(message, Rumor): → False"), "\(handler)")
    #expect(handler.split(separator: "\n").count < 24)
    let sender = String(try #require(handler.firstMatch(of: /by n\d in event (\d+)/)).1)
    #expect(try lab(["replay", "--at", "@" + sender]).contains(/send Ack \(value=\d+\) to n\d/))

    let node = try #require(handler.firstMatch(of: /(n\d) receives/)).1
    let history = try lab(["replay", "--field", "\(node).open"])
    #expect(history.contains(/(?s)broadcast\.py:19\n.*broadcast\.py:28\n.*broadcast\.py:44\n/), "\(history)")
    let steps = try LabProcess.shell(
      "printf 'c\\nw open\\n' | '\(LabProcess.executable.path)' replay --step --at \(number)", in: folder)
    #expect(
      steps.output.contains("✘ raises KeyError") && steps.output.contains("The history of \(node).open:"))

    #expect(try lab(["replay", "--field", "\(node.uppercased()).open"]) == history)
    let comparison = try lab(["replay", "--compare"])
    #expect(comparison.contains("the same without the duplicate of"), "\(comparison)")
    #expect(try comparison.contains(Regex("@\(number) .* receives Ack")), "\(comparison)")

    #expect(try lab(["replay", "--at", "9999"], status: 64).contains("they are 1 to \(number)"))
    #expect(try lab(["replay", "--field", "\(node).opn"], status: 64).contains("timers are: peers, open"))
    let shared = try String(
      contentsOf: folder.appendingPathComponent("../.lab/last-failure.json"), encoding: .utf8)
    #expect(shared.contains("nodeCount") && !shared.contains("onerror"), "a shared diagram has no code")

    let page = folder.appendingPathComponent(String(try #require(screen.firstMatch(of: /see: +(\S+),/)).1))
    try FileManager.default.removeItem(at: page)
    _ = try lab(["replay", "--compare"])
    let script = LabProcess.repository.path + "/Tests/Browser/handler-code.mjs"
    let browser = try LabProcess.shell("node '\(script)' '\(page.path)' \(number)", in: folder)
    #expect(browser.status == 0, "\(browser.errors)")
  }
}
