@_spi(Foreign) import LabKit

/// One boot of a node. It turns the engine's calls into events, and remembers what the node has reported.
final class BridgedNode {
  /// The positions of the last index and the snapshot's index in a Raft status.
  private static let lastIndexField: Int = 5
  private static let snapshotIndexField: Int = 6

  let contract: Contract
  private let number: Int
  private let conversation: Conversation
  private let engine: EngineBuffers
  private var status: SIMD8<Int64>?
  /// The log's last entries, as far as the node has reported them since its last handler.
  private var marks: [EntryMark] = []
  private var ledger = Ledger()

  init(_ number: Int, contract: Contract, conversation: Conversation, engine: EngineBuffers) {
    self.number = number
    self.contract = contract
    self.conversation = conversation
    self.engine = engine
  }

  // MARK: Handlers

  /// `setup` has the members and the disk.
  func start(program: String, setup: inout WireReader) throws(WireError) {
    begin("start")
    conversation.event.key("program")
    conversation.event.string(program.utf8)
    conversation.event.literal(",\"members\":[")
    for member in try setup.raw() {
      conversation.event.separate()
      conversation.event.node(Int(member))
    }
    conversation.event.literal("],\"disk\":{")
    while !setup.isAtEnd {
      conversation.event.key(try setup.text())
      conversation.event.bytes += try setup.raw()
    }
    conversation.event.literal("}")
    try finishHandler()
  }

  func receive(_ message: [UInt8], from sender: Int) throws(WireError) {
    begin("message")
    conversation.event.literal(",\"from\":")
    conversation.event.node(sender)
    conversation.event.literal(",\"body\":")
    try contract.read(message: message, to: &conversation.event)
    try finishHandler()
  }

  func timerFired(_ name: [UInt8]) throws(WireError) {
    begin("timer")
    conversation.event.literal(",\"name\":")
    conversation.event.string(name)
    try finishHandler()
  }

  func handle(_ request: [UInt8], client: Int, operation: Int) throws(WireError) {
    guard let form = contract.request else { throw .malformed(what: "request", offset: 0) }
    begin("request")
    conversation.event.literal(",\"token\":")
    conversation.event.string("c\(client)#\(operation)".utf8)
    conversation.event.literal(",\"body\":")
    var wire = WireReader(request)
    try form.read(&wire, to: &conversation.event)
    try finishHandler()
  }

  private func begin(_ kind: StaticString) {
    conversation.begin(kind)
    conversation.event.literal(",\"node\":")
    conversation.event.node(number)
  }

  private func finishHandler() throws(WireError) {
    for effect in runHandler() {
      engine.append(effect)
      if contract.compacts, case .output(let body) = effect.action { apply(try RaftOutput(wireBytes: body)) }
    }
    if contract.compacts, ledger.index >= heldEntries.lowerBound - 1 + RaftBounds.compactionEntries {
      compact()
    }
    engine.append(0)
    withUnsafeBytes(of: status ?? .zero, engine.append)
    engine.append(heldEntries.lowerBound)
    engine.append(heldEntries.upperBound)
    engine.append(entry(at: heldEntries.upperBound - 1))
  }

  private func runHandler() -> [Effect] {
    conversation.shownLength = conversation.event.bytes.count
    conversation.event.literal(",\"uptime_ms\":")
    conversation.event.milliseconds(fromMicroseconds: engine.uptimeMicroseconds)
    conversation.event.literal(",\"wall_ms\":")
    conversation.event.milliseconds(fromMicroseconds: engine.wallMicroseconds)
    conversation.event.literal(",\"random\":")
    conversation.event.unsigned(engine.randomSeed)
    if engine.wantsSources { conversation.event.literal(",\"sources\":true") }
    return conversation.ask { (line) throws(Mismatch) in
      let answer = try Answer(line, contract: contract)
      status = answer.status ?? status
      if status == nil, let form = contract.status {
        throw Mismatch(nil, isNot: form.notation).under("status")
      }
      marks = answer.log
      return answer.effects
    }
  }

  // MARK: The state machine, as in LabKit's Replica

  private func apply(_ output: RaftOutput) {
    switch output {
    case .applied(_, _, let command): ledger.apply(command)
    case .restored(let index, let snapshot):
      guard let restored = Ledger(snapshot: snapshot) else {
        conversation.refuse(.invalidSnapshot(index: index))
      }
      ledger = restored
    }
  }

  private func compact() {
    begin("compact")
    conversation.event.literal(",\"index\":")
    conversation.event.integer(ledger.index)
    conversation.event.literal(",\"snapshot\":")
    conversation.event.base64(ledger.snapshot[...])
    for effect in runHandler() {
      switch effect.action {
      case .reply, .output: break
      case .send, .setTimer, .cancelTimer, .persist: engine.append(effect)
      }
    }
  }

  // MARK: Questions

  private var heldEntries: Range<Int> {
    guard contract.hasLog, let status else { return 1..<1 }
    // The bounds keep a wrong status from overflowing the sums below.
    func index(in field: Int) -> Int { min(max(0, Int(status[field])), Int.max / 2) }
    let first = index(in: Self.snapshotIndexField) + 1
    return first..<max(first, index(in: Self.lastIndexField) + 1)
  }

  /// Nil if the log does not hold that index.
  func entry(at index: Int) -> EntryMark? {
    let held = heldEntries
    guard held.contains(index) else { return nil }
    let known = held.upperBound - marks.count
    if index < known {
      // The engine mostly reads backwards, so each question asks for more than the one before.
      let first = max(held.lowerBound, min(index, known - 8 * (marks.count + 1)))
      marks = entries(from: first, to: known - 1) + marks
    }
    return marks[marks.count - (held.upperBound - index)]
  }

  private func entries(from first: Int, to last: Int) -> [EntryMark] {
    begin("entries")
    conversation.event.literal(",\"first\":")
    conversation.event.integer(first)
    conversation.event.literal(",\"last\":")
    conversation.event.integer(last)
    let entries = conversation.ask(Answer.log)
    guard entries.count == last - first + 1 else {
      conversation.refuse(.wrongEntryCount(entries.count, first: first, last: last))
    }
    return entries
  }

  /// The node's fields; nil if it shows none.
  func state() -> JSON? {
    begin("describe")
    return conversation.ask { $0["state"] }
  }
}
