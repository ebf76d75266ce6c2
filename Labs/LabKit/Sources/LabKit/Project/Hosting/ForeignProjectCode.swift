/// Runs a project's functions in a `ForeignRuntime`. `lab read languages` specifies the calls.
final class ForeignProjectCode: ProjectCode {
  /// The world of the current run, which a check may ask for disks and clocks. A program has one thread.
  nonisolated(unsafe) fileprivate static weak var world: WorldCore?

  private func call<Value: Decodable>(
    _ operation: ForeignRuntime.Operation, node: Int = 0, _ first: Int = 0, _ second: Int = 0,
    body: [UInt8] = []
  ) throws -> Value {
    var result = ForeignRuntime.current?.call(operation, node: node, first, second, body: body)
    return try WireCodec.decode(Value.self, from: (result?.bytes()).map(Array.init) ?? [])
  }

  func begin(_ world: WorldCore?) throws -> ProjectManifest {
    Self.world = world
    return try call(.beginProject, world?.boxes.count ?? 0)
  }

  func firstFailure(among checks: [Int], in world: WorldCore, willRun: (Int) -> Void) throws
    -> ProjectFailure?
  {
    let upMask = Int(truncatingIfNeeded: world.upMask)
    for index in checks {
      willRun(index)
      var result = ForeignRuntime.current?.call(.check, node: index, upMask, world.now)
      guard let bytes = result?.bytes(), !bytes.isEmpty else { continue }
      return ProjectFailure(
        check: index, finding: try WireCodec.decode(ProjectFinding.self, from: Array(bytes)))
    }
    return nil
  }

  func nextRequest(_ turn: ProjectTurn, isDescribed: Bool) throws -> ProjectCall? {
    let chosen: ProjectCall? = try call(.nextRequest, body: WireCodec.encode(turn))
    return chosen.map { call in
      let text = isDescribed ? ForeignData(kind: call.body.text, bytes: call.body.bytes).summary : ""
      return ProjectCall(node: call.node, body: DescribedBody(bytes: call.body.bytes, text: text))
    }
  }

  func record(reply: [UInt8], to operation: Int?, isDescribed: Bool) throws -> String {
    let kind: String = try call(.recordReply, operation ?? 0, body: reply)
    return isDescribed ? ForeignData(kind: kind, bytes: reply).summary : ""
  }

  func saveMemory() throws -> Int { try call(.saveMemory) }

  func restoreMemory(_ id: Int) { _ = ForeignRuntime.current?.call(.restoreMemory, id) }

  func history() throws -> [ProjectHistoryEntry?] { try call(.history) }

  func request(fromJSON json: [UInt8]) throws -> DescribedBody { try call(.fromJSON, body: json) }

  func json(of bytes: [UInt8], isReply: Bool) throws -> String { try call(.toJSON, body: bytes) }
}

extension ForeignData {
  /// A plain value, such as a number or a list, has no kind.
  fileprivate var summary: String {
    kind.isEmpty ? ValueText(maxElements: 8, maxStringLength: 40).text(of: described) : words
  }
}

/// During a check, writes a node's uptime and its disk's keys and values to a buffer. Returns the length, even if that is too long.
@_cdecl("lab_read_node") @_spi(Foreign)
public func readForeignNode(_ node: Int, _ buffer: UnsafeMutableRawPointer, _ capacity: Int) -> Int {
  guard let world = ForeignProjectCode.world, (1...world.boxes.count).contains(node) else { return 0 }
  var writer = WireWriter()
  writer.integer(world.processes[node - 1].uptime(at: world.now))
  world.processes[node - 1].disk.writeForeignValues(to: &writer)
  buffer.copyMemory(from: writer.bytes, byteCount: min(capacity, writer.bytes.count))
  return writer.bytes.count
}
