/// The kinds of record in a trace. `lab read node-protocol` lists their fields.
public enum TraceTag: UInt8, Sendable {
  case started = 1
  case delivered = 2
  case timerFired = 3
  case requested = 4
  case sent = 5
  case timerSet = 6
  case timerCancelled = 7
  case persisted = 8
  case replied = 9
  case output = 10
  case status = 11
  case log = 12
  case crashed = 13
  case paused = 14
  case resumed = 15
  case name = 16
  case lost = 17
  case faultChanged = 18
  /// The effects of a handler that was stopped go on after another node's handler.
  case continued = 19
  /// How many bytes the message sent just before has.
  case weighed = 20
  /// Where the code asked for the effect that follows.
  case source = 21
  /// How many bytes the values on a node's disk have.
  case diskWeighed = 22
  /// The encoded message of the next `sent` record. Like a name, it is not a record of its own.
  case messageBody = 23
}

/// What became of a message when it was sent.
public enum SendFate: UInt8, Sendable {
  case ordinary = 0
  case lost = 1
  case duplicated = 2
}

/// One record of a trace, as a reader sees it.
public enum TraceRecord: Hashable, Sendable {
  case started(node: Int, boot: Int)
  case delivered(node: Int, from: Int, kind: String, number: Int)
  case timerFired(node: Int, timer: String)
  case requested(node: Int, client: Int, operation: Int)
  case sent(to: Int, kind: String, fate: UInt8)
  case timerSet(timer: String, delayMicroseconds: Int)
  case timerCancelled(timer: String)
  case persisted(key: String)
  case replied(node: Int, client: Int, operation: Int, isAccepted: Bool, body: [UInt8])
  case output(node: Int, body: [UInt8])
  case status(node: Int, fields: SIMD8<Int64>)
  /// The node's log keeps its entries below `first`, then holds exactly these.
  case log(node: Int, first: Int, marks: [EntryMark])
  /// `isCutShort`: between two effects of the handler before, which showed a state that it did not live to keep.
  case crashed(node: Int, isCutShort: Bool)
  case paused(node: Int)
  case resumed(node: Int)
  case lost(node: Int, from: Int, kind: String, number: Int)
  case faultChanged(command: [UInt8])
  /// The effects that follow are of this node's handler, which a watch had stopped.
  case continued(node: Int)
  case weighed(to: Int, bytes: Int)
  case diskWeighed(node: Int, bytes: Int)
  /// `file` is a module and a file's name, such as "Raft/Raft+Election.swift".
  case source(file: String, line: Int)
}

/// A digest of a trace, the same however the trace was cut into batches.
public struct TraceDigest: Hashable, Sendable {
  public private(set) var value: UInt64 = 0xCBF2_9CE4_8422_2325
  private var word: UInt64 = 0
  private var count = 0

  public init() {}

  public mutating func add(_ bytes: [UInt8]) {
    bytes.withUnsafeBytes { bytes in
      var next = 0
      while next < bytes.count && count & 7 != 0 { add(bytes[next], &next) }
      while next + 8 <= bytes.count {
        word = UInt64(bigEndian: bytes.loadUnaligned(fromByteOffset: next, as: UInt64.self))
        next += 8
        count += 8
        mix()
      }
      while next < bytes.count { add(bytes[next], &next) }
    }
  }

  private mutating func add(_ byte: UInt8, _ next: inout Int) {
    word = (word << 8) | UInt64(byte)
    next += 1
    count += 1
    if count & 7 == 0 { mix() }
  }

  public var final: UInt64 {
    var copy = self
    copy.word ^= UInt64(count) << 32
    copy.mix()
    return copy.value
  }

  private mutating func mix() {
    value = (value ^ word) &* 0x9E37_79B9_7F4A_7C15
    value ^= value >> 29
    word = 0
  }
}
