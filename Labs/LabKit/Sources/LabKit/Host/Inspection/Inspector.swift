#if canImport(Glibc)
  import Glibc
#elseif canImport(Musl)
  import Musl
#else
  import Darwin
#endif

/// A node whose stored properties can be read without knowing its type.
protocol InspectableNode {
  var inspectedValue: Any { get }
}

extension LocalNode: InspectableNode {
  var inspectedValue: Any { (node as? any InspectableNode)?.inspectedValue ?? node }
}

/// Sends `lab` one extra frame per handler, with its prints, its changes and where its effects came from.
///
/// It runs only in replays. `lab read node-protocol` describes the frame.
final class Inspector {
  /// The number of the first handler to report; nil unless `lab` inspects this run.
  static let firstHandler: Int? = getenv("LAB_INSPECT").flatMap { Int(String(cString: $0)) }

  private static let frameTag: UInt8 = 30
  private static let inputFrameTag: UInt8 = 36
  private static let lookupsFrameTag: UInt8 = 37
  /// After so many handlers or bytes of frames, no further handler is reported.
  private static let maxHandlers: Int = 24_000
  private static let maxBytes: Int = 24 << 20
  private static let maxWarningsPerHandler: Int = 3

  /// How many more warnings the running handler may send. Only an inspected program writes it, and that has one thread.
  nonisolated(unsafe) private static var warningsLeft: Int = 0

  /// The disk keys that the running handler has looked up.
  nonisolated(unsafe) private static var lookups: Set<String> = []

  private struct Observed {
    var handlers: Int = 0
    var isReported: Bool = false
    var fields: InspectedValue = .empty
    var disk: InspectedValue = .empty
    var fieldReflector = ValueReflector()
    var diskReflectors: [String: ValueReflector] = [:]
  }

  private let configuration: WorldConfiguration
  private let messages: MessageSlots
  private let names: NameTable
  private var nodes: [Int: Observed] = [:]
  private var output: PipeOutput = PipeOutput()
  private var calls: Int = 0
  private var bytesSent: Int = 0
  private var handlerStart: clock_t = 0

  /// Nil unless `lab` inspects this run.
  init?(_ configuration: WorldConfiguration, messages: MessageSlots, names: NameTable) {
    guard Self.firstHandler != nil else { return nil }
    self.configuration = configuration
    self.messages = messages
    self.names = names
    StandardOutput.beginCapture()
  }

  /// Reports a likely mistake of the running handler, if it is inspected. It is sent at once, because a trap may follow.
  static func warn(_ message: @autoclosure () -> HostMessage) {
    guard warningsLeft > 0 else { return }
    warningsLeft -= 1
    message().send(as: .warning)
  }

  /// Notes that the running handler reads a key of its disk, if the run is inspected.
  static func noteLookup(of key: String) {
    if firstHandler != nil { lookups.insert(key) }
  }

  /// Whether the current handler is within the limits of the inspection.
  private var isReporting: Bool {
    (0..<Self.maxHandlers).contains(calls - (Self.firstHandler ?? 0)) && bytesSent < Self.maxBytes
  }

  func willCall(_ node: Int, _ event: NodeEvent) {
    calls += 1
    Self.lookups = []
    // A provided node's handlers are not reported, so the receiver reports what it sends.
    if case .message(let slot, _, let sender) = event, isReporting, sender <= configuration.givenNodes,
      node > configuration.givenNodes
    {
      let contents = Self.contents(of: messages.value(slot), from: node)
      output.writeFrame { frame in
        frame.byte(Self.inputFrameTag)
        contents.write(to: &frame)
        bytesSent += frame.bytes.count
      }
    }
    Self.warningsLeft = isReporting ? Self.maxWarningsPerHandler : 0
    handlerStart = clock()
  }

  /// Reports a handler that has returned. `disk` is the node's disk before the handler's effects, if it is known.
  func didCall(_ node: Int, _ owner: AnyObject, isStart: Bool, disk: Disk?, _ result: HandlerResult) {
    let microseconds = Int(clock() - handlerStart)
    let printed = StandardOutput.take()
    // Reflection calls the node's `==` and `description`, whose prints belong to no handler.
    defer { StandardOutput.take() }
    var observed = nodes.removeValue(forKey: node) ?? Observed()
    defer { nodes[node] = observed }
    Self.warningsLeft = 0
    observed.handlers += 1
    guard isReporting, node > configuration.givenNodes else { return }
    if isStart, !Self.lookups.isEmpty {
      output.writeFrame { frame in
        frame.byte(Self.lookupsFrameTag)
        for key in Self.lookups.sorted() { frame.text(key) }
      }
    }
    output.writeFrame { frame in
      frame.byte(Self.frameTag)
      for number in [node, observed.handlers, microseconds] { frame.integer(number) }
      frame.raw(printed.bytes)
      frame.byte(printed.isTruncated ? 1 : 0)
      let before = observed.fields
      if let value = (owner as? any InspectableNode)?.inspectedValue {
        observed.fields = observed.fieldReflector.tree(of: value, depth: 0)
      }
      Self.write(before.edits(to: observed.fields), to: &frame)
      // A crash may have dropped persists that were reported, so a start lists the whole disk.
      if let disk, isStart || !observed.isReported {
        observed.disk = .empty
        frame.byte(1)
        Self.write(
          zip(disk.names, disk.values).flatMap { Self.store($1, under: $0, in: &observed) }, to: &frame)
      } else {
        frame.byte(0)
      }
      writeEffects(of: result, on: node, &observed, to: &frame)
      bytesSent += frame.bytes.count
    }
    observed.isReported = true
  }

  private func writeEffects(
    of result: HandlerResult, on node: Int, _ observed: inout Observed, to frame: inout WireWriter
  ) {
    // The trace leaves out a send to a node that does not exist.
    let positions = result.effects.indices.filter { position in
      guard case .send(_, let receiver) = result.effects[position] else { return true }
      return (1...configuration.nodes).contains(Int(receiver))
    }
    let contents = result.slots.map { Self.contents(of: messages.value($0), from: node) }
    frame.unsigned(UInt64(positions.count))
    for position in positions {
      var receiver = 0
      var edits: [InspectedValue.Edit] = []
      switch result.effects[position] {
      case .send(let message, let to):
        receiver = Int(to)
        edits = [InspectedValue.Edit([], contents[Int(message)])]
      case .persist(let key, let value):
        edits = Self.store(result.values[Int(value)], under: names.text(key), in: &observed)
      case .setTimer, .cancelTimer, .reply, .output: break
      }
      frame.integer(receiver)
      Self.write(edits, to: &frame)
      let callers = position < result.sources.count ? result.sources[position].callers : []
      frame.unsigned(UInt64(callers.count))
      for address in callers { frame.unsigned(UInt64(address)) }
    }
    guard ForeignRuntime.current != nil, !result.sources.isEmpty else { return }
    for stack in positions.map({ result.sources[$0].foreignStack }) {
      frame.unsigned(UInt64(stack.count))
      for caller in stack { frame.text("\(caller.file):\(caller.line)") }
    }
  }

  private static func contents(of message: Any, from node: Int) -> InspectedValue {
    var reflector = ValueReflector()
    return reflector.tree(of: ForeignRuntime.current?.description(ofMessage: message, from: node) ?? message)
  }

  private static func store(_ stored: StoredValue, under key: String, in observed: inout Observed)
    -> [InspectedValue.Edit]
  {
    let value: Any =
      switch stored {
      case .live(let value): (value as? ForeignData)?.described ?? value
      case .encoded(let bytes): bytes
      }
    let tree = observed.diskReflectors[key, default: ValueReflector()].tree(of: value)
    defer { observed.disk[key] = tree }
    return observed.disk[key]?.edits(to: tree, at: [key]) ?? [InspectedValue.Edit([key], tree)]
  }

  private static func write(_ edits: [InspectedValue.Edit], to frame: inout WireWriter) {
    frame.unsigned(UInt64(edits.count))
    for edit in edits { edit.write(to: &frame) }
  }
}
