/// The contract of stage 4F: a supervisor that finds out who has fallen, lets another one go on, and brings a new version to all
/// (Hayashibara and others, "The φ Accrual Failure Detector", 2004; Das, Gupta and Motivala, "SWIM", 2002; Kleppmann, "Designing
/// Data-Intensive Applications", 2017, chapter 8).

/// What an instance says of itself with every beat.
public struct InstanceState: Hashable, Codable, Sendable, CustomStringConvertible {
  /// How often it has started.
  public var life: Int
  /// Of its program.
  public var version: Int
  /// The epoch in which it is the primary; nil if it is not.
  public var epoch: Int?
  /// How many clients it has to answer.
  public var open: Int

  public init(life: Int = 1, version: Int = 1, epoch: Int? = nil, open: Int = 0) {
    self.life = life
    self.version = version
    self.epoch = epoch
    self.open = open
  }

  public var description: String {
    "incarnation \(life), version \(version)" + (epoch.map { ", primary in epoch \($0)" } ?? "")
      + (open > 0 ? ", \(open) in flight" : "")
  }
}

/// What supervisor, instances and store send to each other.
public enum HealingMessage: NodeMessage {
  /// From an instance, again and again: I live, and this is how I am.
  case beat(InstanceState)
  /// From an instance: the answer to a ping, which has the same number.
  case pong(Int)

  /// To an instance: be the primary in this epoch. It fences off all earlier ones, and is ready when its beat says so.
  case lead(epoch: Int)
  /// To the primary of this epoch: take no more requests. Those that are open will be answered.
  case retire(epoch: Int)
  /// To an instance: go down at once, and come up with this version. What is open then is never answered.
  case upgrade(to: Int)
  /// To an instance: answer.
  case ping(Int)
  /// To an instance: ping that one for me, and pass on what it answers.
  case relay(Int, to: NodeID)

  /// From an instance to the store: which number was the last one? From now on no earlier epoch writes.
  case read(epoch: Int)
  case last(Int, epoch: Int)
  /// This number is taken.
  case write(Int, epoch: Int)
  case written(Int, epoch: Int)
  /// From the store: there is a later epoch.
  case fenced(by: Int)

  public var kind: String {
    switch self {
    case .beat: "beat"
    case .pong: "pong"
    case .lead: "lead"
    case .retire: "retire"
    case .upgrade: "upgrade"
    case .ping: "ping"
    case .relay: "relay"
    case .read: "read"
    case .last: "last"
    case .write: "write"
    case .written: "written"
    case .fenced: "fenced"
    }
  }

  public var detail: String {
    switch self {
    case .beat(let state): "\(state)"
    case .pong(let number), .ping(let number): "\(number)"
    case .relay(let number, let node): "\(number) to \(node)"
    case .lead(let epoch), .retire(let epoch), .read(let epoch), .fenced(let epoch): "epoch \(epoch)"
    case .upgrade(let version): "to version \(version)"
    case .last(let number, let epoch), .write(let number, let epoch), .written(let number, let epoch):
      "\(number), epoch \(epoch)"
    }
  }
}

/// What an operator wants of the supervisor: that all instances have this version of their program, while their clients notice
/// nothing. Who hears nothing asks again.
public struct UpgradeRequest: WireValue, CustomStringConvertible {
  public let version: Int

  public init(to version: Int) { self.version = version }

  public var description: String { "upgrade all to version \(version)" }
}

/// What the supervisor answers when all instances have the version.
public struct Upgraded: WireValue, CustomStringConvertible {
  public init() {}

  public var description: String { "upgraded" }
}

/// What the supervisor announces. Both are news: who is suspected already is not suspected again.
public enum Suspicion: WireValue, CustomStringConvertible {
  /// This instance has fallen, as it seems.
  case suspected(NodeID)
  /// It lives after all, or again.
  case trusted(NodeID)

  public var description: String {
    switch self {
    case .suspected(let node): "suspects \(node)"
    case .trusted(let node): "trusts \(node)"
    }
  }
}

/// What a supervisor claims about itself. Nothing is judged by it: it is shown in pictures.
public struct SupervisorStatus: NodeStatus {
  /// The epoch in which somebody leads, or is to.
  public var epoch: Int
  /// The number of the node that does; 0 if nobody does.
  public var primary: Int
  /// How many instances are suspected.
  public var suspected: Int

  public init(epoch: Int = 0, primary: Int = 0, suspected: Int = 0) {
    self.epoch = epoch
    self.primary = primary
    self.suspected = suspected
  }

  public static var fieldNames: [String] { ["epoch", "primary", "suspected"] }
  public var fields: SIMD8<Int64> { [Int64(epoch), Int64(primary), Int64(suspected), 0, 0, 0, 0, 0] }
}

/// A supervisor.
public protocol SupervisorNode: Node
where
  Message == HealingMessage, Request == UpgradeRequest, Reply == Upgraded, Output == Suspicion,
  Status == SupervisorStatus
{}

/// What the suite of stage 4F keeps to, and the handout prints.
public enum HealingBounds {
  /// Those who can be the primary, one at a time.
  public static let instances: [NodeID] = [2, 3, 4]
  /// So often an instance beats that has a machine of its own.
  public static let beatMilliseconds = 100
  /// An instance that shares its machine gets its turn so seldom. It beats then, and stands still in between.
  public static let turnMilliseconds = 6_000...9_000
  /// So soon after it fell, an instance is suspected that had a machine of its own,
  public static let detectionMilliseconds = 5_500
  /// and so soon one that shared it.
  public static let slowDetectionSeconds = 420
  /// So long a supervisor may learn who beats how. After that,
  public static let learningSeconds = 60
  /// in another minute, instances that live are suspected so often at most, all together.
  public static let falseSuspicions = 3
  /// So soon after the primary fell, a client has a number from another one.
  public static let failoverMilliseconds = 12_000
  /// While instances are upgraded, a client waits no longer than this.
  public static let patienceMilliseconds = 2_000
  /// So soon all instances are upgraded, if none of them falls.
  public static let upgradeSeconds = 60
}

// MARK: Bytes

extension UpgradeRequest {
  public func write(to writer: inout WireWriter) {
    writer.byte(0x92)
    writer.integer(version)
  }

  public init(from reader: inout WireReader) throws(WireError) {
    guard try reader.byte() == 0x92 else {
      throw .malformed(what: "an unknown request to a supervisor", offset: reader.offset)
    }
    version = try reader.integer()
  }
}

extension Upgraded {
  public func write(to writer: inout WireWriter) { writer.byte(0x93) }

  public init(from reader: inout WireReader) throws(WireError) {
    guard try reader.byte() == 0x93 else {
      throw .malformed(what: "an unknown reply from a supervisor", offset: reader.offset)
    }
  }
}

extension Suspicion {
  public func write(to writer: inout WireWriter) {
    switch self {
    case .suspected(let node):
      writer.byte(0x94)
      writer.integer(node.number)
    case .trusted(let node):
      writer.byte(0x95)
      writer.integer(node.number)
    }
  }

  public init(from reader: inout WireReader) throws(WireError) {
    switch try reader.byte() {
    case 0x94: self = .suspected(NodeID(try reader.integer()))
    case 0x95: self = .trusted(NodeID(try reader.integer()))
    default: throw .malformed(what: "an unknown output from a supervisor", offset: reader.offset)
    }
  }
}
