extension ForeignRuntime {
  private static let warmUpBytes: Int = 512

  /// Runs a dummy node, so that Swift looks up its types and conformances before the forks and not in each boot.
  static func warmUp() throws {
    let words = warmUpBytes / 8
    let request = UnsafeMutablePointer<Int>.allocate(capacity: words)
    let result = UnsafeMutablePointer<Int>.allocate(capacity: words)
    let real = current
    defer {
      current = real
      request.deallocate()
      result.deallocate()
    }
    result.initialize(repeating: 0, count: words)
    let effects = [ForeignRecord.send, .setTimer, .persist, .reply, .output].flatMap {
      [$0.rawValue, 1, 0, 0, 0]
    }
    result.update(from: effects, count: effects.count)
    current = ForeignRuntime(request: request, result: result, capacity: warmUpBytes) {
      ForeignRuntime.warmUpBytes
    }

    let value = try WireCodec.encode(ForeignData(bytes: [0]))
    var start = event(tag: 1)
    start.unsigned(1)
    start.text("key")
    start.raw(value)
    var message = event(tag: 2)
    message.integer(1)
    message.raw(value)
    let node = NodeProgram.foreign(named: "").makeNode(NodeID(1), [NodeID(1)])
    for event in [start, message] {
      var reader = WireReader(event.bytes)
      var answer = WireWriter()
      try node.answer(&reader, into: &answer)
    }
  }

  /// The start of an event in the node protocol: two clocks, a seed and the tag.
  private static func event(tag: UInt8) -> WireWriter {
    var writer = WireWriter()
    writer.bytes = [UInt8](repeating: 0, count: 3 * 8) + [tag]
    return writer
  }
}
