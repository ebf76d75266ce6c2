// What `lab explore` and a program exchange, in `WireCodec`'s encoding. `lab read node-protocol` describes it.

/// A request of `lab explore` to a program that has a world.
@_spi(Checker) public enum ExplorationQuery: UInt8, Sendable {
  /// Takes a `HandlerCall`. Answered with a `HandlerReport`.
  case step = 1
  /// Takes an `InvariantCall`. Answered with the id of the checks' new memory, or nil if an invariant does not hold.
  case invariants
  /// Takes a `ScriptedEvent`, which happens in the next advance. From then on, no other events do.
  case script

  /// The first byte of the request's frame, and of the answer's.
  public static let frameTag: UInt8 = 13
}

/// A handler's clocks and randomness, when `lab` chooses them.
public struct ScriptedClock: Hashable, Codable, Sendable {
  /// The node's uptime in microseconds.
  public let uptime: Int
  /// How often the node has started.
  public let boot: Int
  /// The request that the handler gets, or 0.
  public let operation: Int

  /// Creates a clock.
  public init(uptime: Int, boot: Int, operation: Int) {
    self.uptime = uptime
    self.boot = boot
    self.operation = operation
  }

  /// Random numbers differ between nodes, boots and requests, as ids need, and nowhere else, so that states merge.
  func environment(of node: Int, notesSources: Bool) -> HandlerEnvironment {
    HandlerEnvironment(
      uptimeMicroseconds: uptime, wallMicroseconds: 1_700_000_000_000_000 + boot * 3_600_000_000 + uptime,
      randomSeed: [node, boot, operation].reduce(0) { Mixing.combine($0, UInt64(truncatingIfNeeded: $1)) },
      notesSources: notesSources)
  }
}

/// One event of a counterexample. If the code has changed and it is no longer possible, nothing happens.
public struct ScriptedEvent: Hashable, Codable, Sendable {
  /// What happens.
  public enum Kind: Hashable, Codable, Sendable {
    case start
    case crash
    case deliver(from: Int, number: Int)
    case timer(name: String)
    case request(body: [UInt8], token: Token)
  }

  /// The node that it happens to, counted from 1.
  public let node: Int
  /// What happens.
  public var kind: Kind
  /// What its handler reads.
  public let clock: ScriptedClock
  /// If set, the node crashes after this many effects.
  public let effectsBeforeCrash: Int?
  /// The handler's messages that will arrive more than once.
  public var duplicated: [LinkMessage] = []

  /// Creates an event.
  public init(_ kind: Kind, at node: Int, _ clock: ScriptedClock, effectsBeforeCrash: Int? = nil) {
    self.kind = kind
    self.node = node
    self.clock = clock
    self.effectsBeforeCrash = effectsBeforeCrash
  }
}

/// One handler in one state. States, messages and persisted values are ids that the program gave out, equal for equal values.
@_spi(Checker) public struct HandlerCall: Hashable, Codable, Sendable {
  /// What the handler gets.
  public enum Event: Hashable, Codable, Sendable {
    case start(disk: [String: Int])
    case message(id: Int, from: Int)
    case timer(name: String)
    case request(body: [UInt8], token: Token)
  }

  /// The node, counted from 1.
  public let node: Int
  /// Nil for a start.
  public let state: Int?
  /// What the handler gets.
  public let event: Event
  /// What it reads.
  public let clock: ScriptedClock

  /// Creates a call.
  public init(node: Int, state: Int?, event: Event, clock: ScriptedClock) {
    self.node = node
    self.state = state
    self.event = event
    self.clock = clock
  }
}

/// What a handler did.
@_spi(Checker) public struct HandlerReport: Codable, Sendable {
  /// An effect, with ids in place of values.
  public enum Action: Hashable, Codable, Sendable {
    case send(id: Int, to: Int)
    case setTimer(name: String, delay: Int)
    case cancelTimer(name: String)
    case persist(key: String, value: Int)
    case reply(body: [UInt8], token: Token)
    case output(body: [UInt8])
  }

  /// A reason why the node's states cannot be copied or compared.
  public enum Problem: Codable, Sendable {
    case classInstance(type: String)
    case ignoredField(path: String)
  }

  /// The node's new state.
  public let state: Int
  /// Its whole log and status as trace records, the first time that the state occurs.
  public let claims: [UInt8]?
  /// The effects, in order.
  public let actions: [Action]
  /// Only a sample of the states is examined for one.
  public let problem: Problem?
}

/// A state of the whole cluster, for a project's invariants.
@_spi(Checker) public struct InvariantCall: Hashable, Codable, Sendable {
  let states: [Int]
  let disks: [[String: Int]]
  let uptimes: [Int]
  let memory: Int
  let replies: [Int: [UInt8]]

  /// `memory` is an earlier answer, or 0 at first. `replies` are those of the last step, by operation.
  public init(states: [Int], disks: [[String: Int]], uptimes: [Int], memory: Int, replies: [Int: [UInt8]]) {
    self.states = states
    self.disks = disks
    self.uptimes = uptimes
    self.memory = memory
    self.replies = replies
  }
}
