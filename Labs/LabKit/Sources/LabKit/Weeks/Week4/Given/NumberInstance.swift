/// An instance of the service that gives each order its number: a node that the course provides in stage 4F. It hands out numbers
/// while it takes itself for the primary, and does what a supervisor says.
struct NumberInstance: Node {
  typealias Message = HealingMessage
  typealias Request = NumberRequest
  typealias Reply = NumberReply
  typealias Output = NoOutput
  typealias Status = InstanceStatus

  private struct Kept: Hashable, Codable {
    var life = 0
    var version = 1
  }

  private let supervisor: NodeID
  private var kept = Kept()
  /// It is on its way to another version, and not there.
  private var isDown = false
  /// The epoch in which it writes, or wants to.
  private var epoch = 0
  private var role = Role.standby
  /// The last number that it knows of.
  private var last = 0
  /// Who waits for a number that the store does not have yet.
  private var open: [Int: Token] = [:]
  /// For whom it pings others, by the ping's number.
  private var relayed: [Int: NodeID] = [:]

  private enum Role { case standby, claims, leads }

  init(id: NodeID, members: [NodeID]) { supervisor = members[0] }

  private var state: InstanceState {
    InstanceState(
      life: kept.life, version: kept.version, epoch: role == .leads ? epoch : nil, open: open.count)
  }

  var status: InstanceStatus { InstanceStatus(isDown ? nil : state) }

  // MARK: Events

  mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    kept = disk.value(under: "kept") ?? Kept()
    kept.life += 1
    context.persist(kept, under: "kept")
    beat(&context)
  }

  mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    if isDown {
      isDown = false
      kept.life += 1
      context.persist(kept, under: "kept")
    }
    if role == .claims { context.send(.read(epoch: epoch), to: .numberStore) }
    // What the store has not acknowledged may have been lost.
    for number in open.keys.sorted() { context.send(.write(number, epoch: epoch), to: .numberStore) }
    beat(&context)
  }

  /// A client wants a number. A primary takes the next one, and says so when the store has it.
  mutating func handle(_ request: NumberRequest, replyTo token: Token, _ context: inout Context<Self>) {
    guard role == .leads else { return context.reply(.elsewhere, to: token) }
    last += 1
    open[last] = token
    context.send(.write(last, epoch: epoch), to: .numberStore)
  }

  mutating func receive(_ message: HealingMessage, from sender: NodeID, _ context: inout Context<Self>) {
    guard !isDown else { return }
    switch message {
    case .lead(let epoch) where epoch > self.epoch:
      stepDown(&context)
      self.epoch = epoch
      role = .claims
      context.send(.read(epoch: epoch), to: .numberStore)
    case .last(let number, epoch) where role == .claims:
      role = .leads
      last = number
      beat(&context)
    case .written(let number, _):
      if let token = open.removeValue(forKey: number) { context.reply(.number(number), to: token) }
      if role == .standby, open.isEmpty { beat(&context) }
    case .fenced(let later) where later > epoch:
      stepDown(&context)
      beat(&context)
    case .retire(epoch):
      role = .standby
      beat(&context)
    case .upgrade(let version) where version > kept.version:
      // All that it has in memory is gone, and with it those who wait.
      let life = kept.life
      self = NumberInstance(id: context.id, members: [supervisor])
      kept = Kept(life: life, version: version)
      isDown = true
      context.persist(kept, under: "kept")
      context.setTimer("beat", after: .milliseconds(context.random(in: 500...1_500)))
    case .ping(let number): context.send(.pong(number), to: sender)
    case .relay(let number, let node):
      relayed[number] = sender
      context.send(.ping(number), to: node)
    case .pong(let number):
      if let asker = relayed.removeValue(forKey: number) { context.send(.pong(number), to: asker) }
    default: return
    }
  }

  private mutating func beat(_ context: inout Context<Self>) {
    context.send(.beat(state), to: supervisor)
    context.setTimer("beat", after: .milliseconds(HealingBounds.beatMilliseconds))
  }

  /// Somebody else leads, or will. Nobody has got the numbers that are open, and nobody will.
  private mutating func stepDown(_ context: inout Context<Self>) {
    role = .standby
    for number in open.keys.sorted() { if let token = open[number] { context.reply(.elsewhere, to: token) } }
    open = [:]
  }
}

/// What a client asks of an instance: the next order number.
public struct NumberRequest: WireValue, CustomStringConvertible {
  public init() {}

  public var description: String { "next number" }

  public func write(to writer: inout WireWriter) { writer.byte(0x96) }

  public init(from reader: inout WireReader) throws(WireError) {
    guard try reader.byte() == 0x96 else {
      throw .malformed(what: "an unknown request to an instance", offset: reader.offset)
    }
  }
}

/// What an instance answers to a client.
public enum NumberReply: WireValue, CustomStringConvertible {
  /// Nobody else has it, or ever will.
  case number(Int)
  /// Ask another instance: this one is not the primary, or not any more.
  case elsewhere

  public var description: String {
    switch self {
    case .number(let number): "number \(number)"
    case .elsewhere: "ask another instance"
    }
  }

  public func write(to writer: inout WireWriter) {
    switch self {
    case .number(let number):
      writer.byte(0x97)
      writer.integer(number)
    case .elsewhere: writer.byte(0x98)
    }
  }

  public init(from reader: inout WireReader) throws(WireError) {
    switch try reader.byte() {
    case 0x97: self = .number(try reader.integer())
    case 0x98: self = .elsewhere
    default: throw .malformed(what: "an unknown reply from an instance", offset: reader.offset)
    }
  }
}

/// How an instance is: what it says with its beats, and whoever watches may know at once.
public struct InstanceStatus: NodeStatus {
  /// 0 while it is on its way to another one.
  public var version: Int
  /// In which it is the primary; 0 if it is not.
  public var epoch: Int
  /// How many clients it has to answer.
  public var open: Int

  /// - Parameter state: nil while it is down.
  public init(_ state: InstanceState?) {
    version = state?.version ?? 0
    epoch = state?.epoch ?? 0
    open = state?.open ?? 0
  }

  /// What a node claims, as it is told.
  public init(fields: SIMD8<Int64>) {
    (version, epoch, open) = (Int(fields[0]), Int(fields[1]), Int(fields[2]))
  }

  public static var fieldNames: [String] { ["version", "epoch", "open"] }
  public var fields: SIMD8<Int64> { [Int64(version), Int64(epoch), Int64(open), 0, 0, 0, 0, 0] }
}
