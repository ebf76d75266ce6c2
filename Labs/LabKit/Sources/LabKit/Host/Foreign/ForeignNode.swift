/// A node whose code runs in a `ForeignRuntime`. To the engine it is an ordinary node, so every mode works with it.
struct ForeignNode<Message: ForeignMessage>: Node {
  typealias Reply = ForeignBody
  typealias Output = ForeignBody

  private let id: NodeID
  private let members: [NodeID]
  private var program: String = ""
  private(set) var status: ForeignStatus = ForeignStatus()
  private(set) var heldEntries: Range<Int> = 1..<1
  /// It comes with each result, because the engine reads it after every handler.
  private var lastEntry: EntryMark?

  init(id: NodeID, members: [NodeID]) {
    self.id = id
    self.members = members
  }

  /// A node of the runtime's program of this name.
  init(id: NodeID, members: [NodeID], program: String) {
    self.init(id: id, members: members)
    self.program = program
  }

  func entry(at index: Int) -> EntryMark? {
    if index == heldEntries.upperBound - 1 { return lastEntry }
    var result = ForeignRuntime.current?.call(.entry, node: id.number, index)
    return result?.mark()
  }

  mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    var body = WireWriter()
    body.text(program)
    body.raw(members.map { UInt8(truncatingIfNeeded: $0.number) })
    disk.writeForeignValues(to: &body)
    run(.start, body: body.bytes, &context)
  }

  mutating func receive(_ message: Message, from sender: NodeID, _ context: inout Context<Self>) {
    do {
      run(.message, sender.number, body: try message.foreignBytes(coder: Self.runtime.coder), &context)
    } catch { HostMessage.unencodableValue(error).trap() }
  }

  mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    run(.timer, body: Array(timer.text.utf8), &context)
  }

  mutating func handle(_ request: ForeignBody, replyTo token: Token, _ context: inout Context<Self>) {
    run(.request, token.client, token.operation, body: request.bytes, &context)
  }

  private mutating func run(
    _ operation: ForeignRuntime.Operation, _ first: Int = 0, _ second: Int = 0, body: [UInt8],
    _ context: inout Context<Self>
  ) {
    let runtime = Self.runtime
    runtime.prepare(context.environment)
    var result = runtime.call(operation, node: id.number, first, second, body: body)
    Self.readEffects(&result, into: &context)
    status.fields = SIMD8(
      Int64(result.word()), Int64(result.word()), Int64(result.word()), Int64(result.word()),
      Int64(result.word()), Int64(result.word()), Int64(result.word()), Int64(result.word()))
    let firstIndex = max(1, result.word())
    heldEntries = firstIndex..<max(firstIndex, result.word())
    lastEntry = result.mark()
  }

  private static var runtime: ForeignRuntime {
    guard let runtime = ForeignRuntime.current else { preconditionFailure("lab_connect was not called") }
    return runtime
  }

  private static func message(kind: String, bytes: [UInt8]) -> Message {
    do { return try Message(kind: kind, foreignBytes: bytes, coder: runtime.coder) } catch {
      HostMessage.unencodableValue(error).trap()
    }
  }

  private static func readEffects(_ result: inout ForeignResult, into context: inout Context<Self>) {
    var stack: [ForeignLine] = []
    while let record = ForeignRecord(rawValue: result.word()) {
      let (first, second) = (result.word(), result.word())
      let (nameLength, bodyLength) = (result.word(), result.word())
      let name = String(decoding: result.bytes(nameLength), as: UTF8.self)
      let body = bodyLength == 0 ? [] : Array(result.bytes(bodyLength))
      switch record {
      case .send: context.send(message(kind: name, bytes: body), to: NodeID(first))
      case .setTimer: context.setTimer(TimerName(name), after: .microseconds(first))
      case .cancelTimer: context.cancelTimer(TimerName(name))
      case .persist: context.persist(ForeignData(bytes: body), under: name)
      case .reply: context.reply(ForeignBody(bytes: body), to: Token(client: first, operation: second))
      case .output: context.output(ForeignBody(bytes: body))
      case .source:
        stack.append(ForeignLine(file: name, line: first))
        continue
      }
      if let last = context.sources.indices.last { swap(&context.sources[last].foreignStack, &stack) }
    }
  }
}

extension ForeignNode: InspectableNode {
  var inspectedValue: Any { ForeignValue.described(by: .describeNode, node: id.number) }
}

/// The numbers that a foreign node reports about itself.
struct ForeignStatus: NodeStatus {
  static let fieldNames: [String] = []
  var fields: SIMD8<Int64> = .zero
}

enum ForeignRecord: Int {
  case send = 1
  case setTimer, cancelTimer, persist, reply, output
  /// The source lines of the next effect.
  case source
}

/// A line of a foreign node's source code.
struct ForeignLine: Sendable {
  /// The package and the file's name, such as "raft/node.py".
  let file: String
  let line: Int
}
