/// A world for a test in a foreign runtime. It tells the runtime what the provided nodes reply and output.
final class ForeignWorld {
  private let core: WorldCore
  private let recorder: WorldRecorder?
  private var reader: TraceReader = TraceReader()

  init(of program: NodeProgram, seed: UInt64, nodes: Int, members: Int) {
    core = program.makeWorld(
      WorldConfiguration(
        seed: seed, nodes: nodes, firstMembers: members, program: program.name, givenNodes: program.givenNodes
      ))
    recorder = WorldRecorder(core.configuration)
    core.flush = { [unowned self] in try report($0) }
  }

  func advance(after commands: [UInt8], until time: Int) throws -> AdvanceEnd {
    var commands = WireReader(commands)
    while !commands.isAtEnd {
      let command = try WorldCommand(from: &commands)
      recorder?.record(command)
      try core.perform(command)
    }
    recorder?.recordAdvance(until: time, stopsOnReply: false)
    let end = try core.advance(until: time, stopsOnReply: false)
    recorder?.recordEnd(calls: core.calls)
    try report(core.takeTrace())
    return end
  }

  private func report(_ trace: [UInt8]) throws {
    let provided = core.configuration.givenNodes
    guard provided > 0, let runtime = ForeignRuntime.current else { return }
    try reader.read(trace) { _, record in
      if case .replied(let node, let client, let operation, true, let body) = record, node <= provided {
        _ = runtime.call(.providedReply, node: node, client, operation, body: body)
      } else if case .output(let node, let body) = record, node <= provided {
        _ = runtime.call(.providedOutput, node: node, body: body)
      }
    }
  }
}
