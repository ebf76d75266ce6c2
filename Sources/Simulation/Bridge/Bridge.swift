import Glibc
@_spi(Foreign) import LabKit
import LinuxCalls

/// Runs the nodes of a program that speaks JSON lines. To the engine it is a foreign runtime, like Python.
///
/// The program is an executable file whose last line is its unit's JSON Schema.
package final class Bridge {
  /// The engine's callback has no argument. The bridge has one thread.
  nonisolated(unsafe) private static var current: Bridge?

  private let contracts: [String: Contract]
  private let conversation: Conversation
  private let engine = EngineBuffers()
  /// Whether every boot gets a new process, so that nothing but its disk outlives a crash.
  private let hasFreshBoots: Bool = getenv("LAB_FRESH_BOOTS") != nil
  private var nodes: [Int: BridgedNode] = [:]

  private init(program: String) {
    conversation = Conversation(program: program, isConfined: getenv("LAB_CONFINED") != nil)
    guard let schema = try? JSON(Self.lastLine(of: program)) else {
      conversation.stop(because: program + ": schema")
    }
    contracts = Contract.all(in: schema)
  }

  /// Serves `lab` until it closes its pipe.
  package static func serve() {
    // Swift cannot find a program's arguments in a sandbox, which has no proc file system.
    guard let program = getenv("LAB_PROGRAM").map({ String(cString: $0) }) else {
      return print("This program is run by lab. Type: lab test")
    }
    lab_prepare_bridge()
    let bridge = Bridge(program: program)
    current = bridge
    // A program that cannot run at all fails here, before any scenario.
    bridge.conversation.begin("hello")
    bridge.conversation.ask { _ in }
    connectForeignRuntime(bridge.engine.request, bridge.engine.result, EngineBuffers.capacity) {
      Bridge.current?.answer() ?? 0
    }
    serveForeignPrograms(bridge.contracts.keys.sorted().joined(separator: " "))
  }

  private static func lastLine(of path: String) -> [UInt8] {
    let file = open(path, O_RDONLY)
    defer { close(file) }
    let size = lseek(file, 0, SEEK_END)
    guard size > 0, let start = mmap(nil, size, PROT_READ, MAP_PRIVATE, file, 0), start != MAP_FAILED else {
      return []
    }
    defer { munmap(start, size) }
    let bytes = UnsafeRawBufferPointer(start: start, count: size)
    return Array(bytes[(bytes.lastIndex(of: UInt8(ascii: "\n")) ?? 0)...])
  }

  /// Returns the length of the result.
  private func answer() -> Int {
    engine.length = 0
    do { try perform() } catch { conversation.stop(because: error.description) }
    guard engine.length <= EngineBuffers.capacity else {
      conversation.refuse(.effectsTooLarge(mebibytes: EngineBuffers.capacity >> 20))
    }
    return engine.length
  }

  private func perform() throws(WireError) {
    let node = nodes[engine.node]
    switch engine.operation {
    case .start: try start()
    case .message: try node?.receive(engine.body, from: engine.firstArgument)
    case .timer: try node?.timerFired(engine.body)
    case .request:
      try node?.handle(engine.body, client: engine.firstArgument, operation: engine.secondArgument)
    case .entry: engine.append(node?.entry(at: engine.firstArgument))
    case .describeNode: node?.state().map(Description.of)?.withUnsafeBytes(engine.append)
    case .describeValue: describedValue().map(Description.of)?.withUnsafeBytes(engine.append)
    case nil: throw .malformed(what: "operation", offset: 0)
    }
  }

  private func start() throws(WireError) {
    var setup = WireReader(engine.body)
    let program = try setup.text()
    guard let contract = contracts[program] else { throw .malformed(what: program, offset: 0) }
    if hasFreshBoots, !nodes.isEmpty { conversation.endProcess() }
    let node = BridgedNode(engine.node, contract: contract, conversation: conversation, engine: engine)
    nodes[engine.node] = node
    try node.start(program: program, setup: &setup)
  }

  /// A persisted value, or a message. The roles of an exercise may declare different ones.
  private func describedValue() -> JSON? {
    let body = engine.body
    guard engine.node != 0 else { return try? JSON(body) }
    for contract in contracts.values {
      var json = JSONWriter()
      if (try? contract.read(message: body, to: &json)) != nil { return try? JSON(json.bytes) }
    }
    return nil
  }
}
